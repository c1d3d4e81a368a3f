package org.etcdbench.core.disturb;

import static org.etcdbench.core.util.Units.NS_PER_S;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.DiscardingReader;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.run.prefill.KeySet;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.Median;
import org.etcdbench.core.workload.Keys;

/**
 * Repeats the list of an "apply request took too long" report: 2,849 replica sets in 13 MB. One
 * list is too short to show in a percentile of the other clients.
 *
 * @param medianSeconds how long a list took
 * @param bytes of its responses
 */
record LargeList(double medianSeconds, long bytes) {
  /** How long the lists are repeated. */
  static final Duration LENGTH = Duration.ofSeconds(8);

  static final int KEYS = 2849;

  private static final int DIGITS = 40;
  private static final int VALUE_BYTES = 4500;
  private static final Duration PERIOD = Duration.ofMillis(500);

  /** Returns the keys to prefill for the list. */
  static KeySet keys() {
    return KeySet.of("/listed/", DIGITS, VALUE_BYTES, KEYS);
  }

  /** Lists the keys twice a second, or back to back if the member is slower. */
  static LargeList repeat(Endpoint member, boolean paged, Access access, Time time)
      throws ClusterException, InterruptedException {
    Keys keys = keys().keys();
    int limit = paged ? Scenario.DEFAULT_LIMIT : 0;
    List<Long> tookNs = new ArrayList<>();
    long bytes = 0;
    try (DiscardingReader reader = new DiscardingReader(member, access, time)) {
      // connects and logs in, which is not part of a list
      reader.read(keys.key(0), keys.key(1), 1);
      long endNs = time.nanoTime() + LENGTH.toNanos();
      for (long startNs = time.nanoTime(); startNs - endNs < 0; startNs = time.nanoTime()) {
        bytes = 0;
        for (int first = 0; first < KEYS; first += paged ? limit : KEYS) {
          bytes += reader.read(keys.key(first), keys.end(), limit);
        }
        tookNs.add(time.nanoTime() - startNs);
        time.sleepUntil(startNs + PERIOD.toNanos());
      }
    }
    return new LargeList(Median.upper(tookNs) / NS_PER_S, bytes);
  }
}
