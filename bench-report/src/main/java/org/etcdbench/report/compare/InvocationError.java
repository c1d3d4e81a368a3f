package org.etcdbench.report.compare;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Indicator;
import org.etcdbench.core.result.MachineUse;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.stats.LogEstimate;
import org.etcdbench.report.stats.RatioEstimate;
import org.etcdbench.report.util.OtherProcesses;
import org.etcdbench.report.util.Results;

/**
 * The variation between two invocations that their runs do not show. The runs of one invocation
 * share the state of the machines, which cancels out only if they alternate with the others.
 */
public final class InvocationError {
  /** The assumed standard deviation of one invocation's logarithm. */
  public static final double LOG_DEVIATION = 0.1;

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

  private InvocationError() {}

  /**
   * The standard deviation that it adds to the logarithm of a ratio; 0 if it does not apply.
   *
   * @param sameResult whether both are rows of one result
   * @param given the user's standard deviations by metric name, where 0.06 is 6%
   */
  public static double logError(
      Metric metric,
      ScenarioResult base,
      ScenarioResult other,
      boolean sameResult,
      Map<String, Double> given) {
    boolean fixedRate = metric.equals(Metrics.QPS) && other.scenario().load() instanceof OpenLoad;
    if (fixedRate || !separates(base, other, sameResult)) {
      return 0;
    }
    if (SIZES.contains(metric)) {
      return Math.sqrt(2) * given.getOrDefault(metric.name(), 0.0);
    }
    double deviation = ofOne(given, metric);
    double stealPoints = stealPct(other) - stealPct(base);
    return Math.hypot(
        Math.sqrt(2) * deviation,
        Math.hypot(
            LOG_DEVIATION_PER_STEAL_POINT * stealPoints, otherProcessesLogError(base, other)));
  }

  /** The standard deviation of one invocation's logarithm, for a rate or a time. */
  public static double ofOne(Map<String, Double> given, Metric metric) {
    return given.getOrDefault(metric.name(), LOG_DEVIATION);
  }

  /** Busy members are as fast as the share of the CPUs that other processes leave them. */
  private static double otherProcessesLogError(ScenarioResult base, ScenarioResult other) {
    Indicator others = OtherProcesses.indicator(Stream.of(base, other));
    double[] busyPct =
        Stream.of(base, other)
            .flatMap(row -> row.foundCause().stream())
            .flatMap(cause -> Stream.ofNullable(cause.indicators().get(others)))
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
        .map(all -> of.withTest(all.interval95(of.ratio()), all.pBeyond(1), all))
        .orElse(of);
  }

  /** A sentence on steal time that slowed an existing cluster; empty if there was little. */
  public static Optional<String> stealWarning(List<BenchResult> results) {
    return Results.rows(results)
        .filter(InvocationError::isOfExistingCluster)
        .map(InvocationError::stealPct)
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

  /** Whether this error applies to a ratio of the two rows. */
  public static boolean separates(ScenarioResult base, ScenarioResult other, boolean sameResult) {
    if (sameResult || !hasOwnRuns(base) || !hasOwnRuns(other)) {
      return false;
    }
    boolean existing = isOfExistingCluster(base) && isOfExistingCluster(other);
    return existing || !Alternation.between(base, other);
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
