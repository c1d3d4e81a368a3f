package org.etcdbench.report.summary;

import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.StatUtils;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.RunPairs;
import org.etcdbench.report.stats.LogEstimate;
import org.etcdbench.report.util.Results;
import org.jspecify.annotations.Nullable;

/** Estimates from CPU time how throughput changes with the cluster size on separate machines. */
final class SizeEstimates {
  private final MachineEffects effects;

  SizeEstimates(MachineEffects effects) {
    this.effects = effects;
  }

  /**
   * An estimated ratio of throughputs.
   *
   * @param baseRate the geometric mean of the baseline's {@link CpuBoundRate}
   * @param rate the same for the other size
   * @param spread the variation between runs; null with one run
   * @param slowDisk whether this machine's disk would keep members from using up their CPUs
   */
  record Estimate(
      CpuTimeMethod method,
      int runs,
      double baseRate,
      double rate,
      @Nullable LogEstimate spread,
      boolean slowDisk) {
    double ratio() {
      return rate / baseRate;
    }
  }

  /**
   * Whether the headline prefers an estimate to the measured throughput. With equal shares, it does
   * so only if there are at least as many extra runs as measured ones. Custom code always has as
   * many, so its estimate is preferred only if its client left too little CPU for the quotas.
   */
  boolean isPreferred(Comparison.Row base, Comparison.Row row) {
    boolean asManyRuns =
        method(base, row) == CpuTimeMethod.ONE_CPU
            && source(row, CpuTimeMethod.ONE_CPU).result().runCount() >= row.result().runCount();
    boolean measuredWell =
        row.result().scenario().custom()
            && row.result().runCount() >= ReliableResult.MIN_RUNS
            && !Results.has(row.result().verdict().findings(), Finding.Code.CLUSTERS_INTERFERED);
    return applies(row) && (effects.limitsUnavailable(row) || (asManyRuns && !measuredWell));
  }

  private boolean applies(Comparison.Row row) {
    return effects.comparesSizes()
        && row.result().scenario().saturates()
        && !KeyFigures.timed(row.result().scenario());
  }

  /** The estimate; empty if the test is of another kind, or there is an {@link #obstacle}. */
  Optional<Estimate> of(Comparison.Row base, Comparison.Row row) {
    if (!applies(row) || obstacle(base, row).isPresent()) {
      return Optional.empty();
    }
    CpuTimeMethod method = method(base, row);
    Comparison.Row from = source(base, method);
    Comparison.Row to = source(row, method);
    double[] before = CpuBoundRate.scores(from.result(), method).orElseThrow();
    double[] after = CpuBoundRate.scores(to.result(), method).orElseThrow();
    return Optional.of(
        new Estimate(
            method,
            Math.min(before.length, after.length),
            StatUtils.geometricMean(before),
            StatUtils.geometricMean(after),
            RunPairs.ratio(from, before, to, after).orElse(null),
            method == CpuTimeMethod.ONE_CPU
                && OtherLimits.bySlowDisk(base.result(), row.result())));
  }

  /** Why CPU time cannot predict these rows, as a clause that can follow "because". */
  Optional<String> obstacle(Comparison.Row base, Comparison.Row row) {
    if (effects.isPlaced(row) || effects.isDelayed(row)) {
      return Optional.of("CPU time does not show the simulated conditions");
    }
    CpuTimeMethod method = method(base, row);
    boolean slowDisk = OtherLimits.bySlowDisk(base.result(), row.result());
    return Stream.of(base, row)
        .flatMap(one -> obstacle(one, method, slowDisk).stream())
        .findFirst();
  }

  /** Whether the members reported no CPU time, as on macOS or with {@code --no-metrics}. */
  boolean lacksCpuTime(Comparison.Row base, Comparison.Row row) {
    CpuTimeMethod method = method(base, row);
    return !effects.isPlaced(row)
        && !effects.isDelayed(row)
        && Stream.of(base, row).anyMatch(one -> lacksCpuTime(source(one, method).result(), method));
  }

  /** Counting the serving members needs no CPU time, but only CPU time shows that CPUs limit. */
  private static boolean lacksCpuTime(ScenarioResult runs, CpuTimeMethod method) {
    return CpuBoundRate.scores(runs, method).isEmpty() || !CpuBoundRate.knowsCpuTime(runs);
  }

  private static Optional<String> obstacle(
      Comparison.Row row, CpuTimeMethod method, boolean slowDisk) {
    ScenarioResult runs = source(row, method).result();
    if (lacksCpuTime(runs, method)) {
      return Optional.of("the members' CPU time is unknown");
    }
    return method == CpuTimeMethod.ONE_CPU
        ? OtherLimits.ofOneCpuRuns(runs, slowDisk)
        : OtherLimits.ofOwnRuns(runs);
  }

  private static CpuTimeMethod method(Comparison.Row base, Comparison.Row row) {
    return base.source() == row.source() && hasOneCpuRuns(base) && hasOneCpuRuns(row)
        ? CpuTimeMethod.ONE_CPU
        : CpuTimeMethod.IN_TURN;
  }

  /** A resumed result may have them for only its last repetition, which gives no interval. */
  private static boolean hasOneCpuRuns(Comparison.Row row) {
    ScenarioResult extra = row.result().onOneCpu();
    return extra != null
        && extra.runCount() >= Math.min(LogEstimate.MIN_RUNS, row.result().runCount());
  }

  private static Comparison.Row source(Comparison.Row row, CpuTimeMethod method) {
    ScenarioResult extra = row.result().onOneCpu();
    return method == CpuTimeMethod.ONE_CPU && extra != null ? row.with(extra) : row;
  }
}
