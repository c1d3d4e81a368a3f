package org.etcdbench.report.trend;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.IntStream;
import org.etcdbench.core.result.MemberCost;
import org.etcdbench.core.result.MemberCosts;
import org.etcdbench.core.result.ResultSummary;
import org.etcdbench.core.result.ScenarioSummary;
import org.etcdbench.report.metric.WalCounter;
import org.etcdbench.report.stats.LogEstimate;
import org.etcdbench.report.stats.RatioEstimate;

/**
 * One test on both sides of a pair.
 *
 * @param index the test's position, which is the same on both sides
 */
record PairedRow(Pairs.Pair pair, ReferenceBuild reference, int index) {

  /** Whether the reference has the same test, with a valid verdict. */
  boolean validReference() {
    List<ScenarioSummary> rows = pair.reference().scenarios();
    String test = pair.build().scenarios().get(index).scenario().id();
    return index < rows.size()
        && rows.get(index).scenario().id().equals(test)
        && rows.get(index).verdict().valid();
  }

  /** The ratio as {@code gate} estimates it for pairs; empty if a run lacks the metric. */
  Optional<PairRatio> ratio(TrendMetric metric) {
    List<ScenarioSummary> base = runs(pair.reference());
    List<ScenarioSummary> other = runs(pair.build());
    OptionalDouble value = metric.of(pair.reference().scenarios().get(index));
    boolean countedAlike =
        WalCounter.doubled(metric.metric(), pair.reference().environment())
            == WalCounter.doubled(metric.metric(), pair.build().environment());
    if (value.isEmpty() || base.isEmpty() || base.size() != other.size() || !countedAlike) {
      return Optional.empty();
    }
    double[] a = scores(metric, base, other);
    double[] b = scores(metric, other, base);
    if (!allPositive(a) || !allPositive(b)) {
      return Optional.empty();
    }
    Optional<RatioEstimate> estimate =
        a.length < LogEstimate.MIN_RUNS
            ? Optional.empty()
            : Optional.of(RatioEstimate.trimmed(a, b));
    return Optional.of(
        new PairRatio(
            pair.reference().id(),
            reference,
            value.getAsDouble(),
            estimate.map(RatioEstimate::ratio).orElse(b[0] / a[0]),
            estimate.flatMap(RatioEstimate::interval95),
            estimate.map(RatioEstimate::p).orElse(1.0)));
  }

  private List<ScenarioSummary> runs(ResultSummary side) {
    return Objects.requireNonNull(side.comparedRuns()).byTest().get(index);
  }

  private static boolean allPositive(double[] scores) {
    return Arrays.stream(scores).allMatch(score -> score > 0);
  }

  /** One score for each run, or NaN. Memory is taken at the lower revision of the two partners. */
  private static double[] scores(
      TrendMetric metric, List<ScenarioSummary> runs, List<ScenarioSummary> partners) {
    Optional<MemberCost> memory = metric.metric().cost().filter(MemberCost::memory);
    if (memory.isEmpty()) {
      return runs.stream().mapToDouble(run -> metric.of(run).orElse(Double.NaN)).toArray();
    }
    List<MemberCosts> own = MemberCosts.withSlopes(runs.stream().map(PairedRow::costs).toList());
    return IntStream.range(0, own.size())
        .mapToDouble(
            i ->
                own.get(i)
                    .memoryAt(
                        memory.get(),
                        Math.min(own.get(i).lastRevision(), costs(partners.get(i)).lastRevision())))
        .toArray();
  }

  private static MemberCosts costs(ScenarioSummary run) {
    return run.recordedCosts().orElseGet(() -> MemberCosts.from(name -> Double.NaN));
  }
}
