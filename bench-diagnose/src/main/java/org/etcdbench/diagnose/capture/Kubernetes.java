package org.etcdbench.diagnose.capture;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import org.etcdbench.core.scenario.ApiServers;

/** Recognizes the keys of Kubernetes API servers. */
final class Kubernetes {
  /** Each API server keeps one key here. */
  private static final String ENDPOINTS = "/registry/masterleases";

  /** The key that API servers use to coordinate compaction. */
  private static final byte[] COMPACTION = "compact_rev_key".getBytes(StandardCharsets.UTF_8);

  private Kubernetes() {}

  /** The number of API servers; empty if there are none or no object update was observed. */
  static Optional<Integer> apiServers(CapturedActivity activity) {
    return activity.sets().stream()
        .filter(
            set -> set.path().equals(ENDPOINTS) && set.keys() > 0 && activity.writes().isPresent())
        .filter(
            set ->
                activity.sets().stream()
                    .anyMatch(
                        other -> !isBackground(other) && !expires(other) && other.updated() > 0))
        .findFirst()
        .map(set -> (int) Math.min(ApiServers.MAX_COUNT, set.keys()));
  }

  /** Whether {@code api-servers} writes these keys by itself. */
  static boolean isBackground(KeySet set) {
    return set.path().equals(ENDPOINTS)
        || (set.keys() == 1
            && set.sample().stream().anyMatch(key -> Arrays.equals(key, COMPACTION)));
  }

  /** Whether most keys are created with leases and left to expire, like Kubernetes events. */
  static boolean expires(KeySet set) {
    return 2 * set.leased() > set.written() && 2 * set.created() > set.written();
  }
}
