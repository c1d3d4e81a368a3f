package org.etcdbench.report.compare;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import org.etcdbench.core.result.Cause;
import org.etcdbench.core.result.Indicator;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metrics;

/**
 * Splits a row's mean response time into sequential steps. The leader and its followers sync their
 * logs in parallel, so only the slower path counts. The remainder is waiting time. There is no
 * split if the steps exceed the mean, which happens when requests wait for only part of a sync.
 */
public final class TimeParts {
  private static final String WAITING = "waiting: batches, queues, CPU";

  private final double meanMs;
  private final Map<String, Double> parts;

  private TimeParts(double meanMs, Map<String, Double> parts) {
    this.meanMs = meanMs;
    this.parts = parts;
  }

  public static TimeParts of(ScenarioResult row) {
    double meanMs = Metrics.LATENCY_MEAN.ifSupported(Measured.of(row)) / Units.NS_PER_MS;
    Map<String, Double> parts = new LinkedHashMap<>();
    row.foundCause()
        .filter(cause -> !cause.leaderHeldBack())
        .ifPresent(cause -> addKnown(parts, row, cause));
    double rest = meanMs - parts.values().stream().mapToDouble(Double::doubleValue).sum();
    if (parts.isEmpty() || !(rest >= 0)) {
      return new TimeParts(meanMs, Map.of());
    }
    parts.put(WAITING, rest);
    return new TimeParts(meanMs, parts);
  }

  /** The name of a part without its explanation. */
  public static String shortName(String part) {
    return part.equals(WAITING) ? "waiting" : part;
  }

  /** The milliseconds of each part, in order; empty if the metrics allow no split. */
  public Map<String, Double> milliseconds() {
    return Collections.unmodifiableMap(parts);
  }

  /**
   * Names the part that grew most: {@code mean latency +3.1 ms, of which 1.3 ms WAL sync}. Empty if
   * either split is unknown or the mean did not grow.
   */
  Optional<String> growthSince(TimeParts base) {
    double allMs = meanMs - base.meanMs;
    if (parts.isEmpty() || base.parts.isEmpty() || !(allMs > 0)) {
      return Optional.empty();
    }
    return parts.keySet().stream()
        .max((a, b) -> Double.compare(growthMs(a, base), growthMs(b, base)))
        .map(
            most ->
                String.format(
                    Locale.ROOT,
                    "mean latency +%s ms, of which %s ms %s",
                    digits(allMs),
                    digits(growthMs(most, base)),
                    most.equals(WAITING) ? "queueing" : most));
  }

  private double growthMs(String part, TimeParts base) {
    return parts.getOrDefault(part, 0.0) - base.parts.getOrDefault(part, 0.0);
  }

  private static String digits(double ms) {
    return Units.fixed(ms, ms < 1 ? 2 : ms < 100 ? 1 : 0);
  }

  private static void addKnown(Map<String, Double> parts, ScenarioResult row, Cause cause) {
    if (row.scenario().writes()) {
      addSync(parts, cause);
      add(parts, "apply", cause.indicator(Indicator.APPLY_MEAN_MS));
    } else if (row.scenario()
        .readConsistency()
        .filter(Consistency.LINEARIZABLE::equals)
        .isPresent()) {
      add(parts, "quorum round trip", cause.indicator(Indicator.QUORUM_ROUND_TRIP_MS));
    }
  }

  private static void addSync(Map<String, Double> parts, Cause cause) {
    OptionalDouble leader = cause.indicator(Indicator.FSYNC_MEAN_MS);
    if (leader.isEmpty()) {
      return;
    }
    OptionalDouble way = cause.indicator(Indicator.QUORUM_ROUND_TRIP_MS);
    OptionalDouble follower = cause.indicator(Indicator.QUORUM_FSYNC_MEAN_MS);
    boolean quorumIsLast =
        follower.isPresent() && follower.getAsDouble() + way.orElse(0) > leader.getAsDouble();
    add(parts, "WAL sync", quorumIsLast ? follower : leader);
    if (quorumIsLast) {
      add(parts, "quorum round trip", way);
    }
  }

  private static void add(Map<String, Double> parts, String name, OptionalDouble ms) {
    ms.ifPresent(value -> parts.put(name, value));
  }
}
