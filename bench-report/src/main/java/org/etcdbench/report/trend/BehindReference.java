package org.etcdbench.report.trend;

import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import org.etcdbench.core.result.ResultSummary;
import org.etcdbench.report.metric.DefaultTolerances;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.SideBySide;
import org.etcdbench.report.stats.Holm;
import org.etcdbench.report.util.Groups;

/**
 * Finds the metrics in which the latest build is worse than its reference, by the gate's default
 * limits. A build that was slower from the first pair on has no change, but is no good news either.
 */
final class BehindReference {
  /** The gate's family-wise significance level for pairs. */
  private static final double ALPHA = 0.05;

  private BehindReference() {}

  /** The current series whose latest pair is beyond the limit. */
  static List<TrendSeries> of(Trend trend) {
    List<TrendSeries> paired =
        trend.series().stream()
            .filter(series -> series.paired() && series.current() && !series.points().isEmpty())
            .toList();
    return Groups.by(paired, series -> latest(series).resultId()).entrySet().stream()
        .flatMap(pair -> behind(pair.getValue(), sideBySide(trend, pair.getKey())).stream())
        .toList();
  }

  /** The worst ratio to the reference that passes; empty for a series without pairs. */
  static OptionalDouble limit(Trend trend, TrendSeries series) {
    if (!series.paired() || series.points().isEmpty()) {
      return OptionalDouble.empty();
    }
    double factor = 1 + tolerance(series, sideBySide(trend, latest(series).resultId()));
    return OptionalDouble.of(
        series.metric().better() == Metric.Better.HIGHER ? 1 / factor : factor);
  }

  private static Optional<SideBySide> sideBySide(Trend trend, String resultId) {
    return trend.results().stream()
        .filter(result -> result.id().equals(resultId))
        .findFirst()
        .map(ResultSummary::environment)
        .flatMap(SideBySide::of);
  }

  private static List<TrendSeries> behind(List<TrendSeries> family, Optional<SideBySide> builds) {
    return family.stream()
        .filter(series -> degradation(series) > 1 + tolerance(series, builds))
        .filter(
            series ->
                Holm.adjusted(
                        latestRatio(series).pValue(),
                        family.stream().mapToDouble(one -> latestRatio(one).pValue()))
                    <= ALPHA)
        .toList();
  }

  private static double degradation(TrendSeries series) {
    double ratio = latestRatio(series).ratio();
    return series.metric().better() == Metric.Better.HIGHER ? 1 / ratio : ratio;
  }

  private static double tolerance(TrendSeries series, Optional<SideBySide> builds) {
    return builds
        .filter(any -> series.metric().unit() != Metric.Unit.BYTES)
        .map(together -> together.tolerance(series.scenario()))
        .orElseGet(() -> DefaultTolerances.of(series.metric(), DefaultTolerances.USUAL));
  }

  private static TrendPoint latest(TrendSeries series) {
    return series.points().get(series.points().size() - 1);
  }

  private static PairRatio latestRatio(TrendSeries series) {
    return latest(series).pair().orElseThrow();
  }
}
