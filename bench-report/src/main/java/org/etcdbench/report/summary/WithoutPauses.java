package org.etcdbench.report.summary;

import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.derived.Backlog;
import org.etcdbench.core.result.derived.Timeouts;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.metric.Measured;

/**
 * The best figures that a test can have had without the pauses of the load generator.
 *
 * @param row the test or one of its parts
 * @param test see {@link PausedRun#testOf}
 */
record WithoutPauses(ScenarioResult row, ScenarioResult test) {
  /** In less time than this, the error of the pauses' length would decide the throughput. */
  private static final double MIN_ACTIVE_SHARE = 0.1;

  /** Whether the generator paused, and the requests that it left alone do not miss the target. */
  boolean couldMeet(Slo slo) {
    if (row.measuredRuns().stream().allMatch(run -> paused(run).isEmpty())) {
      return false;
    }
    double best =
        switch (slo.figure()) {
          case QPS -> okPerSec();
          case ERRORS -> errorPct();
          case MEAN -> meanMs(slo);
          case P50 -> percentileMs(50, slo);
          case P90 -> percentileMs(90, slo);
          case P99 -> percentileMs(99, slo);
          case P999 -> percentileMs(99.9, slo);
          case MAX -> percentileMs(100, slo);
        };
    return slo.isMetBy(best);
  }

  private double errorPct() {
    return Units.PERCENT * (row.errors() - sum(PausedRun::timeouts)) / row.attempts();
  }

  /** No pause explains a rate that the schedule did not ask for. */
  private double okPerSec() {
    Measured measured = Measured.of(row);
    double windowsNs = iterations().mapToLong(IterationResult::windowNs).sum();
    double activeShare = 1 - sum(PausedRun::pausedNs) / windowsNs;
    double best =
        activeShare < MIN_ACTIVE_SHARE ? Double.POSITIVE_INFINITY : row.okPerSec() / activeShare;
    return Double.isNaN(measured.offeredPerSec()) ? best : Math.min(best, measured.offeredPerSec());
  }

  private double meanMs(Slo slo) {
    return otherTimeouts() > 0 || fellBehindAnyway()
        ? Double.POSITIVE_INFINITY
        : otherSuccesses(slo).getMean() / Units.NS_PER_MS;
  }

  /** A timeout ranks above every success. */
  private double percentileMs(double percentile, Slo slo) {
    Histogram ok = otherSuccesses(slo);
    double rank = percentile / Units.PERCENT * (ok.getTotalCount() + otherTimeouts());
    if (rank > ok.getTotalCount() || fellBehindAnyway()) {
      return Double.POSITIVE_INFINITY;
    }
    return rank == 0
        ? 0
        : ok.getValueAtPercentile(Units.PERCENT * rank / ok.getTotalCount()) / Units.NS_PER_MS;
  }

  private boolean fellBehindAnyway() {
    return TargetLatencies.of(row).fellBehind()
        && row.measuredRuns().stream()
            .filter(run -> paused(run).filter(PausedRun::explainsBacklog).isEmpty())
            .anyMatch(run -> Backlog.clusterFellBehind(run.measured()));
  }

  private double otherTimeouts() {
    return iterations()
            .flatMap(iteration -> iteration.outcomes().stream())
            .mapToLong(Timeouts::count)
            .sum()
        - sum(PausedRun::timeouts);
  }

  /** The response times without the slowest ones that pauses can have pushed over the limit. */
  private Histogram otherSuccesses(Slo slo) {
    Histogram others = Latency.newHistogram();
    for (RunResult run : row.measuredRuns()) {
      Histogram all = run.ok().decode();
      others.add(paused(run).map(paused -> without(paused, all, slo)).orElse(all));
    }
    return others;
  }

  private static Histogram without(PausedRun paused, Histogram all, Slo slo) {
    long fromNs = all.lowestEquivalentValue(paused.shortestDelayNs());
    double toNs = slo.limit() * Units.NS_PER_MS + paused.longestDelayNs();
    Histogram others = Latency.newHistogram();
    long left = paused.delayed() - paused.timeouts();
    for (long ns = all.getMaxValue(); ns >= 0; ns = all.lowestEquivalentValue(ns) - 1) {
      long count = all.getCountAtValue(ns);
      long removed = ns >= fromNs && ns <= toNs ? Math.min(left, count) : 0;
      left -= removed;
      if (count > removed) {
        others.recordValueWithCount(ns, count - removed);
      }
    }
    return others;
  }

  private Stream<IterationResult> iterations() {
    return row.runs().stream().flatMap(run -> run.measured().stream());
  }

  private double sum(ToDoubleFunction<PausedRun> of) {
    return row.measuredRuns().stream().flatMap(run -> paused(run).stream()).mapToDouble(of).sum();
  }

  private Optional<PausedRun> paused(RunResult run) {
    return PausedRun.of(row, test, run);
  }
}
