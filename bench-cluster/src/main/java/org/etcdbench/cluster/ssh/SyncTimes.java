package org.etcdbench.cluster.ssh;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.core.result.member.SlowMembers;

/**
 * Times the disks of all hosts at once, and then each disk that looks slow alone. Contention and
 * stalls only add time, so a disk's best measurement counts.
 */
final class SyncTimes {
  private static final int CONFIRMATIONS = 3;

  private SyncTimes() {}

  /** Returns the sync time of each host that did not fail, in order. */
  static <H> Map<H, Double> measureMs(
      List<H> hosts, Parallel.Task<H, Double> syncMs, Consumer<ClusterException> failures)
      throws InterruptedException {
    Map<H, Double> bestMs = new LinkedHashMap<>();
    Parallel.collect(hosts, host -> Map.entry(host, syncMs.apply(host)), failures)
        .forEach(timed -> bestMs.put(timed.getKey(), timed.getValue()));
    for (int round = 0; round < CONFIRMATIONS; round++) {
      for (H host : slowHosts(bestMs)) {
        try {
          bestMs.merge(host, syncMs.apply(host), Math::min);
        } catch (ClusterException e) {
          bestMs.remove(host);
          failures.accept(e);
        }
      }
    }
    return bestMs;
  }

  private static <H> List<H> slowHosts(Map<H, Double> syncMs) {
    return syncMs.entrySet().stream()
        .filter(host -> SlowMembers.standsOut(host.getValue(), Collections.min(syncMs.values())))
        .map(Map.Entry::getKey)
        .toList();
  }
}
