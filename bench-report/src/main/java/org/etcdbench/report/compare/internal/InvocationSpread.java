package org.etcdbench.report.compare.internal;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.MachineUse;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.internal.Results;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;

/**
 * The variation between two measurements of an existing cluster that their runs do not show. The
 * runs of one invocation share the state of the machines, and cannot alternate with those from
 * before a change.
 */
public final class InvocationSpread {
  /** The assumed standard deviation of one invocation's logarithm. */
  private static final double LOG_DEVIATION = 0.1;

  /** A point of steal time added 5% to 6% to the latency of writes, which two deviations cover. */
  private static final double LOG_DEVIATION_PER_STEAL_POINT = 0.04;

  /** From here on, steal time adds more to an interval than the usual variation does. */
  private static final double NOTABLE_STEAL_PCT = 5;

  private InvocationSpread() {}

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
    double stealPoints = stealPct(other.result()) - stealPct(base.result());
    return Math.hypot(Math.sqrt(2) * LOG_DEVIATION, LOG_DEVIATION_PER_STEAL_POINT * stealPoints);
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
    return base.source() != other.source()
        && isOfExistingCluster(base.result())
        && isOfExistingCluster(other.result());
  }

  /** Only runs on an existing cluster keep their keys under a prefix. */
  private static boolean isOfExistingCluster(ScenarioResult row) {
    return row.runs().stream().anyMatch(run -> !run.keyPrefix().isEmpty());
  }
}
