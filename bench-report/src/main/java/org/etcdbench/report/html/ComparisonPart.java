package org.etcdbench.report.html;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.result.Cause;
import org.etcdbench.report.chart.Call;
import org.etcdbench.report.chart.Interval;
import org.etcdbench.report.chart.IntervalChart;
import org.etcdbench.report.compare.Bottlenecks;
import org.etcdbench.report.compare.Differences;
import org.etcdbench.report.digits.ComparedFigures;
import org.etcdbench.report.internal.doc.Block;
import org.etcdbench.report.internal.doc.Figure;
import org.etcdbench.report.internal.doc.Section;
import org.etcdbench.report.internal.doc.Table;
import org.etcdbench.report.internal.doc.Table.Cell;
import org.etcdbench.report.internal.doc.Table.Head;
import org.etcdbench.report.internal.doc.Tone;
import org.etcdbench.report.internal.view.summary.ValueLabels;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.summary.Change;
import org.etcdbench.report.table.FigureColumn;
import org.etcdbench.report.table.Pair;
import org.etcdbench.report.table.Row;

/** All figures, how they compare, and within which limits. */
final class ComparisonPart {
  /** A change of less hardly matters, in percent. */
  private static final int TOLERANCE_PCT = 5;

  private ComparisonPart() {}

  static Section of(Reading reading) {
    boolean compared = reading.pairs().findAny().isPresent();
    List<Block> blocks = new ArrayList<>();
    blocks.add(table(reading, compared));
    List<Figure> drawings = intervals(reading);
    if (!drawings.isEmpty()) {
      blocks.add(new Block.Plots(drawings));
    }
    return compared
        ? new Section(
            "comparison",
            "Comparison",
            "All metrics, with a confidence interval for each change.",
            blocks)
        : new Section("comparison", "All metrics", "", blocks);
  }

  private static Table table(Reading reading, boolean compared) {
    RowTable table = new RowTable(reading);
    table.texts(
        Head.figures(FigureColumn.OFFERED.heading(), "scheduled requests per second"),
        row -> FigureColumn.OFFERED.cell(row.measured()));
    table.compared(
        Head.figures(FigureColumn.QPS.heading()),
        row -> checkable(reading, row, FigureColumn.QPS),
        // at a rate it is what was asked for
        pair -> pair.base().open() ? Cell.EMPTY : change(pair, Metrics.QPS));
    table.texts(
        Head.figures("\u00b1", "margin of error of requests/s, at 95% confidence"),
        row -> Units.percent(row.qpsErrorPct(), 1));
    FigureColumn.ALL.stream()
        .filter(FigureColumn::isLatency)
        .forEach(c -> latency(reading, table, c));
    table.texts(
        Head.figures("errors"),
        row -> row.hasData() ? Units.fixed(row.measured().errors(), 0) : "");
    table.texts(Head.figures("runs"), row -> "" + row.result().runCount());
    table.texts(Head.text("bottleneck"), ComparisonPart::bottleneck);
    table.cells(Head.text("validity"), ComparisonPart::problem);
    return table.table("All tests", compared ? basis() : "");
  }

  private static void latency(Reading reading, RowTable table, FigureColumn column) {
    table.compared(
        Head.figures(column.heading()),
        row -> checkable(reading, row, column),
        pair -> change(pair, column.metric()));
  }

  /** The figure, with the digits that it takes to check the changes of its group. */
  private static String checkable(Reading reading, Row row, FigureColumn column) {
    for (Reading.Group group : reading.groups()) {
      List<Measured> rows = group.rows().stream().map(Row::measured).toList();
      if (rows.contains(row.measured())
          && Differences.COMPARED.contains(column.metric())
          && group.pairs().stream()
              .anyMatch(pair -> pair.change(column.metric()).printedAsNumber())) {
        double[] values = rows.stream().mapToDouble(column::value).toArray();
        List<String> texts =
            column.isLatency() ? ComparedFigures.ms(values) : ComparedFigures.rates(values);
        return texts.get(rows.indexOf(row.measured()));
      }
    }
    return column.cell(row.measured());
  }

  private static Cell change(Pair pair, Metric metric) {
    Change change = pair.change(metric);
    return pair.valid() ? new Cell(change.text(), change.interval(), Tone.of(change)) : Cell.EMPTY;
  }

  private static String bottleneck(Row row) {
    boolean known =
        row.result().foundCause().filter(cause -> cause.kind() != Cause.Kind.UNKNOWN).isPresent();
    return known ? String.join(", ", Bottlenecks.labels(row.result())) : "";
  }

  private static Cell problem(Row row) {
    // room to break the line: codes are joined by +
    return row.valid()
        ? Cell.EMPTY
        : new Cell(row.verdict().replace("+", " + "), "", row.hasData() ? Tone.BAD : Tone.NEUTRAL);
  }

  private static String basis() {
    return "Each change is the ratio of the two values above it, with its 95% confidence interval from the individual runs. A change marked unclear is not statistically significant, but could exceed "
        + TOLERANCE_PCT
        + "%. With maybe, the interval excludes zero, but among this many comparisons that can be chance.";
  }

  /** A drawing for each step and metric that has intervals at all. */
  private static List<Figure> intervals(Reading reading) {
    Map<String, List<IntervalChart.Row>> charts = new LinkedHashMap<>();
    for (Reading.Group group : reading.groups()) {
      for (Pair pair : group.pairs()) {
        String step =
            " (95% confidence interval), "
                + ValueLabels.step(reading.key(), pair.base().value(), pair.other().value());
        if (!pair.base().open()) {
          add(charts, "Change in requests per second" + step, group, pair, Pair::throughput);
        }
        add(charts, "Change in p99 latency" + step, group, pair, Pair::tail);
      }
    }
    List<Figure> drawings = new ArrayList<>();
    charts.forEach(
        (title, rows) ->
            drawings.add(
                new Figure(
                    new IntervalChart(title, TOLERANCE_PCT, rows), "changes-" + drawings.size())));
    return drawings;
  }

  private static void add(
      Map<String, List<IntervalChart.Row>> charts,
      String title,
      Reading.Group group,
      Pair pair,
      Function<Pair, Change> of) {
    Change change = of.apply(pair);
    if (pair.valid() && Double.isFinite(change.low())) {
      charts
          .computeIfAbsent(title, t -> new ArrayList<>())
          .add(
              new IntervalChart.Row(
                  group.name(),
                  change.ratio(),
                  new Interval(change.low(), change.high()),
                  call(change)));
    }
  }

  /** What a chart says of a change. */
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
