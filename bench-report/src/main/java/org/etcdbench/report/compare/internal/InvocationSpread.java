package org.etcdbench.report.compare.internal;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Indicator;
import org.etcdbench.core.result.MachineUse;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.internal.Results;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.stats.LogEstimate;
import org.etcdbench.report.stats.RatioEstimate;

/**
 * The variation between two invocations that their runs do not show. The runs of one invocation
 * share the state of the machines, which cancels out only if they alternate with the others.
 */
public final class InvocationSpread {
  /** The assumed standard deviation of one invocation's logarithm. */
  private static final double LOG_DEVIATION = 0.1;

  /** A point of steal time added 5% to 6% to the latency of writes, which two deviations cover. */
  private static final double LOG_DEVIATION_PER_STEAL_POINT = 0.04;

  /** From here on, steal time adds more to an interval than the usual variation does. */
  private static final double NOTABLE_STEAL_PCT = 5;

  /**
   * Kernel work for the members counts as that of other processes, and differs by up to this much.
   */
  private static final double KERNEL_BUSY_PCT = 7;

  /** These do not depend on the speed of the machine. */
  private static final Set<Metric> SIZES =
      Set.of(Metrics.MEMORY_HEAP, Metrics.MEMORY_RESIDENT, Metrics.BYTES_WAL, Metrics.BYTES_PEER);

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
    UnaryOperator<Comparison.Row> withSpreads =
        row ->
            new Comparison.Row(
                row.value(), row.result(), row.source(), spreads, row.separateQuota());
    return new Comparison(
        comparison.key(),
        comparison.values(),
        comparison.groups().stream()
            .map(
                group ->
                    new Comparison.Group(
                        group.label(), group.rows().stream().map(withSpreads).toList()))
            .toList());
  }

  /** Whether any metric lacks a value from the user. */
  public static boolean isAssumed(Comparison comparison) {
    return Results.rows(comparison)
        .anyMatch(row -> row.startSpreads().size() < Metrics.all().size());
  }

  /**
   * What the intervals allow for, to follow "intervals"; empty if this variation does not apply.
   */
  public static Optional<String> allowance(Comparison comparison) {
    boolean anyGiven = Results.rows(comparison).anyMatch(row -> !row.startSpreads().isEmpty());
    String assumed =
        "assume that invocations vary by "
            + Math.round(100 * LOG_DEVIATION)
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
    boolean fixedRate =
        metric.equals(Metrics.QPS) && other.result().scenario().load() instanceof OpenLoad;
    if (fixedRate || !separates(base, other)) {
      return 0;
    }
    if (SIZES.contains(metric)) {
      return Math.sqrt(2) * other.startSpreads().getOrDefault(metric.name(), 0.0);
    }
    double deviation = ofOne(other.startSpreads(), metric);
    double stealPoints = stealPct(other.result()) - stealPct(base.result());
    return Math.hypot(
        Math.sqrt(2) * deviation,
        Math.hypot(
            LOG_DEVIATION_PER_STEAL_POINT * stealPoints,
            otherProcessesLogError(base.result(), other.result())));
  }

  /** The standard deviation of one invocation's logarithm, for a rate or a time. */
  public static double ofOne(Map<String, Double> given, Metric metric) {
    return given.getOrDefault(metric.name(), LOG_DEVIATION);
  }

  /** Busy members are as fast as the share of the CPUs that other processes leave them. */
  private static double otherProcessesLogError(ScenarioResult base, ScenarioResult other) {
    double[] busyPct =
        Stream.of(base, other)
            .flatMap(row -> row.foundCause().stream())
            .flatMap(cause -> Stream.ofNullable(cause.indicators().get(Indicator.OTHERS_BUSY_PCT)))
            .mapToDouble(pct -> pct)
            .sorted()
            .toArray();
    if (busyPct.length < 2 || busyPct[1] - busyPct[0] <= KERNEL_BUSY_PCT) {
      return 0;
    }
    return Math.log((100 - busyPct[0]) / (100 - busyPct[1] + KERNEL_BUSY_PCT));
  }

  /**
   * Adds a {@link #logError} to a ratio of unpaired runs with these scores, if they give an
   * interval.
   */
  public static RatioEstimate widened(
      RatioEstimate of, double[] baseScores, double[] otherScores, double logError) {
    return LogEstimate.unpaired(baseScores, otherScores)
        .map(runs -> runs.withError(logError))
        .map(
            all ->
                new RatioEstimate(
                    of.design(),
                    of.baseSize(),
                    of.size(),
                    of.ratio(),
                    all.interval95(of.ratio()),
                    all.pBeyond(1),
                    of.superiority()))
        .orElse(of);
  }

  /** A sentence on steal time that slowed an existing cluster; empty if there was little. */
  public static Optional<String> stealWarning(List<BenchResult> results) {
    return Results.rows(results)
        .filter(InvocationSpread::isOfExistingCluster)
        .map(InvocationSpread::stealPct)
        .max(Comparator.naturalOrder())
        .filter(pct -> pct >= NOTABLE_STEAL_PCT)
        .map(
            pct ->
                "Steal time of up to "
                    + Math.round(pct)
                    + "% slowed the members, "
                    + (results.size() > 1
                        ? "which can hide a change."
                        : "so measure again before you compare."));
  }

  /** The mean over runs; 0 for members on other machines, whose steal time is unknown. */
  private static double stealPct(ScenarioResult row) {
    return row.measuredRuns().stream()
        .flatMap(run -> run.observations().stream())
        .filter(seen -> !seen.here().isEmpty())
        .flatMap(seen -> seen.machineUse().stream())
        .mapToDouble(MachineUse::stolenPct)
        .average()
        .orElse(0);
  }

  private static boolean separates(Comparison.Row base, Comparison.Row other) {
    if (base.source() == other.source()
        || !hasOwnRuns(base.result())
        || !hasOwnRuns(other.result())) {
      return false;
    }
    boolean existing = isOfExistingCluster(base.result()) && isOfExistingCluster(other.result());
    return existing || !Alternation.between(base.result(), other.result());
  }

  /** A single run gives no interval to widen, and the times of imported runs are unknown. */
  private static boolean hasOwnRuns(ScenarioResult row) {
    return row.importedRow().isEmpty() && row.runCount() >= LogEstimate.MIN_RUNS;
  }

  /** Only runs on an existing cluster keep their keys under a prefix. */
  private static boolean isOfExistingCluster(ScenarioResult row) {
    return row.runs().stream().anyMatch(run -> !run.keyPrefix().isEmpty());
  }
}
