package org.etcdbench.report.compare;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;

/** The variation between invocations in a comparison; see {@link InvocationError}. */
public final class InvocationSpread {
  private InvocationSpread() {}

  /**
   * Replaces the assumed variation with the user's, as standard deviations where 0.06 is 6%.
   *
   * @param usual for the metrics that have no value of their own
   */
  public static Comparison given(
      Comparison comparison, OptionalDouble usual, Map<String, Double> byMetric) {
    Map<String, Double> spreads = new HashMap<>();
    usual.ifPresent(share -> Metrics.all().forEach(metric -> spreads.put(metric.name(), share)));
    spreads.putAll(byMetric);
    return ComparedRows.map(
        comparison,
        row ->
            new Comparison.Row(
                row.value(), row.result(), row.source(), spreads, row.separateQuota()));
  }

  /** Whether any metric lacks a value from the user. */
  public static boolean isAssumed(Comparison comparison) {
    return ComparedRows.of(comparison)
        .anyMatch(row -> row.startSpreads().size() < Metrics.all().size());
  }

  /**
   * What the intervals allow for, to follow "intervals"; empty if this variation does not apply.
   */
  public static Optional<String> allowance(Comparison comparison) {
    boolean anyGiven = ComparedRows.of(comparison).anyMatch(row -> !row.startSpreads().isEmpty());
    String assumed =
        "assume that invocations vary by "
            + Math.round(100 * InvocationError.LOG_DEVIATION)
            + (anyGiven ? "%, except as given in --start-spread" : "% (--start-spread)");
    return Optional.of(
            isAssumed(comparison) ? assumed : "include the given variation between invocations")
        .filter(any -> appliesTo(comparison));
  }

  /** Whether the intervals of any compared rows include this variation. */
  public static boolean appliesTo(Comparison comparison) {
    return comparison.groups().stream()
        .map(Comparison.Group::rows)
        .anyMatch(rows -> rows.stream().anyMatch(row -> separates(rows.get(0), row)));
  }

  /** The standard deviation that it adds to the logarithm of a ratio; 0 if it does not apply. */
  public static double logError(Comparison.Row base, Comparison.Row other, Metric metric) {
    return InvocationError.logError(
        metric,
        base.result(),
        other.result(),
        base.source() == other.source(),
        other.startSpreads());
  }

  private static boolean separates(Comparison.Row base, Comparison.Row other) {
    return InvocationError.separates(
        base.result(), other.result(), base.source() == other.source());
  }
}
