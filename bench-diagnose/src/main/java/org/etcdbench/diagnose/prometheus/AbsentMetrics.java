package org.etcdbench.diagnose.prometheus;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.util.Words;
import org.etcdbench.diagnose.rules.Conclusions;

/** Says which checks are impossible because the server does not keep their metrics. */
final class AbsentMetrics {
  /**
   * The checks by their metric. Their queries are empty for a healthy cluster too, or their rules
   * have nothing to report without data.
   */
  private static final Map<String, String> CHECKS =
      new TreeMap<>(
          Map.of(
              "up",
              "failed scrapes",
              EtcdMetric.START_TIME.id(),
              "restarts",
              EtcdMetric.OPEN_FILES.id(),
              "open files",
              EtcdMetric.SERVER_VERSION.id(),
              "known bugs",
              EtcdMetric.SLOW_APPLIES.id(),
              "slow applies",
              EtcdMetric.LATE_HEARTBEATS.id(),
              "late heartbeats",
              EtcdMetric.FAILED_PROPOSALS.id(),
              "failed proposals",
              EtcdMetric.GRPC_HANDLED.id(),
              "failed requests",
              EtcdMetric.IN_USE_BYTES.id(),
              "free space in the databases"));

  private AbsentMetrics() {}

  /** An instant query that has one series for each of these metrics that exists. */
  static String query(LabelSelector cluster, Duration scrape) {
    String series = cluster.and("__name__", "=~", String.join("|", CHECKS.keySet())).of("");
    return "count by (__name__) (" + SignalQueries.latest(series, scrape, "") + ")";
  }

  static void report(Set<String> present, Conclusions found) {
    List<String> absent = CHECKS.keySet().stream().filter(name -> !present.contains(name)).toList();
    if (!absent.isEmpty()) {
      found.missing(
          "the history of "
              + Words.list(
                  absent.stream().map(name -> Objects.requireNonNull(CHECKS.get(name))).toList()),
          "Check that Prometheus keeps " + Words.list(absent) + ".");
    }
  }
}
