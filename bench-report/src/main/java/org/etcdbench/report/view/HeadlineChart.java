package org.etcdbench.report.view;

import java.util.List;
import org.etcdbench.report.chart.Call;
import org.etcdbench.report.chart.Interval;
import org.etcdbench.report.chart.IntervalChart;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Figure;
import org.etcdbench.report.summary.Change;
import org.etcdbench.report.summary.HeadlineChange;
import org.etcdbench.report.summary.HeadlineChange.Basis;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.util.Texts;

/** The first chart of a page: the changes of the headline with their intervals. */
public final class HeadlineChart {
  /** More rows do not fit on one printed page, together with the bars. */
  private static final int MAX_ROWS = 8;

  private HeadlineChart() {}

  /** Empty if no change has an interval. */
  static List<Block> of(Summary summary) {
    List<HeadlineChange> changes =
        summary.headline().changes().stream()
            .filter(change -> change.interval().isPresent())
            .limit(MAX_ROWS)
            .toList();
    if (changes.isEmpty()) {
      return List.of();
    }
    String metric = Texts.common(changes.stream().map(change -> change.metric().title()));
    boolean allEstimated = changes.stream().allMatch(one -> one.basis() == Basis.ESTIMATED);
    List<IntervalChart.Row> rows =
        changes.stream()
            .map(
                change ->
                    row(
                        Texts.join(
                            ", ",
                            change.test(),
                            summary.values().size() > 2
                                ? SummaryLabels.value(summary, change.other().value())
                                : "",
                            metric.isEmpty() ? change.metric().title() : "",
                            change.basis() == Basis.ESTIMATED && !allEstimated ? "estimate" : ""),
                        change.change(),
                        change.verdict()))
            .toList();
    String title =
        (allEstimated ? "Expected change" : "Change")
            + (metric.isEmpty() ? "" : " in " + metric)
            + " (95% confidence interval)";
    return List.of(
        new Block.Plots(List.of(Figure.of(new IntervalChart(title, 0, rows), "headline"))));
  }

  public static IntervalChart.Row row(String label, Change change) {
    return row(label, change, change.beyondNoise() ? "one run" : call(change).word());
  }

  private static IntervalChart.Row row(String label, Change change, String verdict) {
    Interval interval =
        change.interval().isEmpty() ? null : new Interval(change.low(), change.high());
    return new IntervalChart.Row(label, change.ratio(), interval, call(change), verdict);
  }

  private static Call call(Change change) {
    return switch (change.kind()) {
      case BETTER -> Call.BETTER;
      case WORSE -> Call.WORSE;
      case SAME -> Call.SAME;
      case UNCLEAR -> Call.UNSURE;
      case PRELIMINARY, UNKNOWN -> Call.TOO_FEW_RUNS;
    };
  }
}
