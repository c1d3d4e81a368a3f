package org.etcdbench.report.trend;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.chart.Call;
import org.etcdbench.report.chart.TrendChart;
import org.etcdbench.report.chart.Unit;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.doc.Figure;
import org.etcdbench.report.metric.MetricNames;
import org.etcdbench.report.stats.Interval;
import org.etcdbench.report.trend.TrendChange.Meaning;

/** Builds the chart of a series. Pairs are drawn as the difference from their reference. */
final class TrendCharts {
  private TrendCharts() {}

  static TrendChart of(Trend trend, TrendSeries series) {
    return chart(trend, series.metric().name(), series, changes(series));
  }

  /**
   * The chart of a finding's metric, which marks it even if only the latest result shows it.
   *
   * @param confirmed whether the gate found the same loss, which then is not in doubt
   */
  static Figure figure(Trend trend, TrendFinding finding, String test, boolean confirmed) {
    TrendSeries series = finding.series();
    List<TrendChart.Change> changes = new ArrayList<>(changes(series));
    if (finding.badge() != TrendAnswer.Badge.BEHIND) {
      changes.removeIf(change -> change.at() == finding.index());
      changes.add(
          new TrendChart.Change(
              finding.index(),
              confirmed
                  ? Units.signedPercent(finding.changePct(), finding.decimals())
                  : FindingTable.change(finding).text(),
              call(finding.worse(), finding.badge() == TrendAnswer.Badge.ACCEPTED)));
    }
    return new Figure(
        chart(trend, MetricNames.of(series.metric()), series, changes),
        "trend-headline",
        RowWords.capitalized(test));
  }

  /** The name of a series' scores, from that of its metric. */
  static String title(String metric, TrendSeries series) {
    return series.paired() ? metric + " against the reference" : metric;
  }

  private static TrendChart chart(
      Trend trend, String metric, TrendSeries series, List<TrendChart.Change> changes) {
    Set<Integer> spikes =
        series.spikes().stream().map(TrendSpike::index).collect(Collectors.toSet());
    List<TrendChart.Score> scores = new ArrayList<>();
    for (TrendPoint point : series.points()) {
      scores.add(
          new TrendChart.Score(
              TrendHistory.day(point.startedAt()),
              scaled(series, point.score()),
              spikes.contains(scores.size()),
              point
                  .pair()
                  .flatMap(PairRatio::interval95)
                  .map(of -> new Interval(scaled(series, of.low()), scaled(series, of.high())))));
    }
    return new TrendChart(
        title(metric, series),
        unit(series),
        scores,
        segments(series),
        changes,
        series.referenceChanges(),
        BehindReference.limit(trend, series).stream()
            .map(ratio -> scaled(series, ratio))
            .findFirst());
  }

  private static List<TrendChart.Segment> segments(TrendSeries series) {
    List<Integer> starts = series.points().isEmpty() ? List.of() : series.levelStarts();
    List<TrendChart.Segment> segments = new ArrayList<>();
    for (int i = 0; i < starts.size(); i++) {
      int end = i + 1 < starts.size() ? starts.get(i + 1) : series.points().size();
      double meanLog =
          series.points().subList(starts.get(i), end).stream()
              .mapToDouble(point -> Math.log(point.score()))
              .average()
              .orElseThrow();
      segments.add(
          new TrendChart.Segment(starts.get(i), end - 1, scaled(series, Math.exp(meanLog))));
    }
    return segments;
  }

  private static List<TrendChart.Change> changes(TrendSeries series) {
    return series.changes().stream()
        .map(
            change ->
                new TrendChart.Change(
                    change.index(),
                    Units.signedPercent(change.changePct(), 1),
                    call(change.meaning() == Meaning.WORSE, series.accepted(change))))
        .toList();
  }

  private static Call call(boolean worse, boolean accepted) {
    if (accepted) {
      return Call.ACCEPTED;
    }
    return worse ? Call.WORSE : Call.BETTER;
  }

  private static Unit unit(TrendSeries series) {
    if (series.paired()) {
      return Unit.PERCENT;
    }
    return switch (series.metric().unit()) {
      case NS, CPU_NS -> Unit.MS;
      case BYTES -> Unit.MIB;
      case BYTES_PER_WRITE -> Unit.BYTES;
      default -> Unit.PER_SEC;
    };
  }

  private static double scaled(TrendSeries series, double score) {
    return switch (unit(series)) {
      case PERCENT -> Units.PERCENT * (score - 1);
      case MS -> score / Units.NS_PER_MS;
      case MIB -> score / Units.BYTES_PER_MIB;
      default -> score;
    };
  }
}
