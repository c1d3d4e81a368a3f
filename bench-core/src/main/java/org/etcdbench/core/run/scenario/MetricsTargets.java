package org.etcdbench.core.run.scenario;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.Patience;
import org.etcdbench.cluster.metrics.MemberPages;
import org.etcdbench.cluster.metrics.MetricsTarget;
import org.etcdbench.core.plan.ObserveSettings;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.time.Time;

/** Finds the metrics page of each member of a cluster under test. */
public final class MetricsTargets {
  private MetricsTargets() {}

  /**
   * Returns the targets to scrape; empty if metrics are off.
   *
   * @throws ClusterException if the configured URLs do not belong to the members
   */
  public static List<MetricsTarget> of(ObserveSettings settings, Cluster cluster, Time time)
      throws ClusterException {
    List<MetricsTarget> assumed = settings.targets(cluster.metricsUrls());
    if (assumed.isEmpty() || (cluster.managed() && settings.metricsUrls().isEmpty())) {
      return assumed;
    }
    try {
      return MemberPages.match(
              assumed, cluster.metricsUrls(), ids(cluster, time), cluster.access(), time)
          .targets();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return List.of();
    }
  }

  /** Without a busy member's ID, its own page would look foreign, so the member is asked again. */
  private static Map<String, String> ids(Cluster cluster, Time time) throws InterruptedException {
    Map<String, String> ids = new HashMap<>();
    Patience.ask(
            time, cluster.control()::statuses, all -> all.stream().allMatch(MemberStatus::answered))
        .stream()
        .filter(MemberStatus::answered)
        .forEach(member -> ids.put(member.name(), member.id()));
    return ids;
  }
}
