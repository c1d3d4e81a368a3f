package org.etcdbench.core.run;

import java.time.Duration;
import java.util.List;
import org.etcdbench.core.observe.probe.LatencyLimit;

/**
 * When a load on an existing cluster must end, as the cluster's other clients suffer. On managed
 * members nobody else is there, and nothing of this applies.
 *
 * @param leaderChange whether a change of the leader ends it: while a leader is elected nobody can
 *     write
 * @param latencies limits of the latency of a probe, each of which ends it
 */
public record StopRules(boolean leaderChange, List<LatencyLimit> latencies) {
  /** It never ends for the sake of others. */
  public static final StopRules NEVER = new StopRules(false, List.of());

  /**
   * What etcd itself logs as a request that took too long ({@code --warning-apply-duration}): a
   * healthy member answers a read within a few milliseconds.
   */
  public static final StopRules DEFAULT =
      new StopRules(true, List.of(new LatencyLimit(99, Duration.ofMillis(100))));

  private static final String OFF = "never";

  public StopRules {
    latencies = List.copyOf(latencies);
  }

  /**
   * Reads latency limits like {@code p99>100ms}, with which a change of the leader ends a load too;
   * or {@code never}, alone.
   *
   * @throws IllegalArgumentException if it is neither
   */
  public static StopRules parse(List<String> texts) {
    if (texts.equals(List.of(OFF))) {
      return NEVER;
    }
    if (texts.isEmpty()) {
      throw new IllegalArgumentException("stop-if must have at least one value");
    }
    if (texts.contains(OFF)) {
      throw new IllegalArgumentException(
          "stop-if: 'never' cannot be combined with other values, got: " + texts);
    }
    return new StopRules(true, texts.stream().map(StopRules::limit).toList());
  }

  private static LatencyLimit limit(String text) {
    try {
      return LatencyLimit.parse(text);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "stop-if: " + e.getMessage() + "; use 'never' to disable it", e);
    }
  }
}
