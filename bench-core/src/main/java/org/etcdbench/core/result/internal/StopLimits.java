package org.etcdbench.core.result.internal;

import java.time.Duration;
import java.util.stream.LongStream;
import org.etcdbench.core.scenario.Durations;

/** Chooses the limits that are suggested for {@code --stop-if}. */
public final class StopLimits {
  /** The highest limit that the option accepts. */
  private static final Duration MAX_LIMIT = Duration.ofMinutes(1);

  /** The margin of a suggested limit. A full benchmark sees slower requests than a short one. */
  private static final int HEADROOM = 4;

  private StopLimits() {}

  /** A limit with room to spare above the slowest request of a stopped load. */
  public static Duration above(double slowestNs) {
    return atLeast(HEADROOM * slowestNs);
  }

  /** The next round limit. */
  public static Duration atLeast(double neededNs) {
    return LongStream.of(500, 1_000, 2_000, 5_000, 10_000, 30_000)
        .mapToObj(Duration::ofMillis)
        .filter(round -> round.toNanos() >= neededNs)
        .findFirst()
        .orElse(MAX_LIMIT);
  }

  /** A clause to append to the reason for a stop, which suggests a limit above the slowest read. */
  public static String advice(double slowestNs) {
    return "; if other clients tolerate that, use --stop-if '" + rule(above(slowestNs)) + "'";
  }

  /** The value of {@code --stop-if} for a limit. */
  public static String rule(Duration limit) {
    return "p99>" + Durations.format(limit);
  }
}
