package org.etcdbench.core.plan;

import java.util.List;
import org.etcdbench.core.observe.probe.LatencyLimit;
import org.etcdbench.core.scenario.setting.Settings;

/**
 * When to stop a load to protect an existing cluster's other clients. Ignored for managed members.
 *
 * @param leaderChange whether to stop on a leader change, since an election blocks all writes
 * @param latencies probe latency limits; exceeding any one stops the load
 */
public record StopRules(boolean leaderChange, List<LatencyLimit> latencies) {
  /** Never stops the load. */
  public static final StopRules NEVER = new StopRules(false, List.of());

  /**
   * Stops on a leader change, or when p99 exceeds etcd's threshold for slow requests ({@code
   * --warning-apply-duration}). A healthy member serves a read in a few milliseconds.
   */
  public static final StopRules DEFAULT = parse(List.of(Settings.STOP_IF.defaultValue()));

  private static final String OFF = "never";

  public StopRules {
    latencies = List.copyOf(latencies);
  }

  /**
   * Parses {@code never}, or latency limits like {@code p99>100ms}, which also stop on a leader
   * change.
   *
   * @throws IllegalArgumentException if the values are invalid
   */
  public static StopRules parse(List<String> texts) {
    if (texts.size() == 1 && OFF.equalsIgnoreCase(texts.get(0))) {
      return NEVER;
    }
    if (texts.isEmpty()) {
      throw new IllegalArgumentException("stop-if must have at least one value");
    }
    if (texts.stream().anyMatch(OFF::equalsIgnoreCase)) {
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
