package org.etcdbench.core.result.derived;

import java.time.Duration;
import java.util.Optional;
import org.etcdbench.core.scenario.Durations;

/** Chooses the limits that are suggested for {@code --stop-if}. Each still protects clients. */
public final class StopLimits {
  /**
   * The highest limit that is ever suggested. It is half of the shortest timeout among a cluster's
   * usual clients: the Kubernetes API server fails its readiness check if etcd takes 2 s.
   */
  public static final Duration HIGHEST = Duration.ofSeconds(1);

  /** Says why no limit is suggested. */
  public static final String NO_HIGHER = "a higher limit could let other clients time out";

  private static final Duration LOWEST = Duration.ofMillis(500);

  /** The margin of a suggested limit. A full benchmark sees slower requests than a short one. */
  private static final int HEADROOM = 4;

  /** A limit with a smaller margin would probably stop the load again. */
  private static final int LEAST_HEADROOM = 2;

  /**
   * The slowest reads took about 5 times as long as a slow minority's sync, or a slow majority's
   * write.
   */
  public static final int READ_FACTOR = 5;

  private StopLimits() {}

  /** Whether a limit that may be suggested leaves room above reads of this duration. */
  public static boolean canAllow(double readNs) {
    return LEAST_HEADROOM * readNs <= HIGHEST.toNanos();
  }

  /**
   * A limit under which a stopped load would run; empty if it would not protect other clients.
   *
   * @param readNs the probe's slowest read
   * @param requestNs the load's slowest request, which further reads may have to wait for
   */
  public static Optional<Duration> above(double readNs, double requestNs) {
    return canAllow(readNs)
        ? Optional.of(roundUp(HEADROOM * Math.max(readNs, requestNs)))
        : Optional.empty();
  }

  /** The limit for reads that are predicted to take up to this long, at most {@link #HIGHEST}. */
  public static Duration forPredicted(double readNs) {
    return roundUp(LEAST_HEADROOM * readNs);
  }

  private static Duration roundUp(double neededNs) {
    return neededNs <= LOWEST.toNanos() ? LOWEST : HIGHEST;
  }

  /** A clause to append to the reason for a stop, which says how to continue. */
  public static String advice(double readNs) {
    return above(readNs, 0)
        .map(limit -> "; if other clients tolerate that, use --stop-if '" + rule(limit) + "'")
        .orElse(
            "; "
                + NO_HIGHER
                + ", so choose a quieter period, or find the cause with etcd-bench diagnose");
  }

  /** The value of {@code --stop-if} for a limit. */
  public static String rule(Duration limit) {
    return "p99>" + Durations.format(limit);
  }
}
