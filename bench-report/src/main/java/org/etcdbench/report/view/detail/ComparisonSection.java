package org.etcdbench.report.view.detail;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.etcdbench.core.result.Cause;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.chart.IntervalChart;
import org.etcdbench.report.compare.Bottlenecks;
import org.etcdbench.report.compare.Differences;
import org.etcdbench.report.compare.ValueLabels;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.ChangeCells;
import org.etcdbench.report.doc.Figure;
import org.etcdbench.report.doc.Section;
import org.etcdbench.report.doc.Table.Cell;
import org.etcdbench.report.doc.Table.Head;
import org.etcdbench.report.doc.Tone;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.summary.Change;
import org.etcdbench.report.util.ComparedFigures;
import org.etcdbench.report.util.Subsets;
import org.etcdbench.report.view.HeadlineChart;

/** Shows every test's figures, and each change with its confidence interval. */
public final class ComparisonSection {
  /** Changes below this percentage are considered negligible. */
  private static final int TOLERANCE_PCT = 5;

  /** The rows of one chart. The table has the intervals of the others. */
  private static final int MAX_CHARTED_TESTS = 200;

  private ComparisonSection() {}

  public static Section of(ReportContext context) {
    boolean compared = context.pairs().findAny().isPresent();
    List<Block> blocks =
        List.of(table(context), new Block.Graphic(() -> intervals(context), List.of()));
    return compared
        ? new Section(
            "comparison",
            "Comparison",
            "All metrics, with a confidence interval for each change.",
            blocks)
        : new Section("comparison", "All metrics", "", blocks);
  }

  /** The figures and changes of all tests. */
  public static Block table(ReportContext context) {
    RowTable table = new RowTable(context);
    table.texts(
        Head.figures(FigureColumn.OFFERED.heading(), "scheduled requests per second"),
        row -> FigureColumn.OFFERED.cell(row.measured()));
    table.compared(
        Head.figures(FigureColumn.QPS.heading()),
        checkable(context, FigureColumn.QPS),
        // an open load's throughput is an input, so it is not compared
        pair -> pair.base().open() ? Cell.EMPTY : change(pair, Metrics.QPS));
    table.texts(
        Head.figures("\u00b1", "margin of error of requests/s, at 95% confidence"),
        ComparisonSection::marginOfError);
    FigureColumn.ALL.stream()
        .filter(FigureColumn::isLatency)
        .forEach(c -> latency(context, table, c));
    table.texts(
        Head.figures("Little", "deviation of throughput \u00d7 mean latency from the client count"),
        ComparisonSection::littlesLaw);
    table.texts(
        Head.figures("errors").asOptional(),
        row -> row.hasData() ? Units.fixed(row.measured().errors(), 0) : "");
    table.texts(Head.figures("runs").asOptional(), row -> "" + row.result().runCount());
    table.texts(Head.text("bottleneck").asOptional(), ComparisonSection::bottleneck);
    table.column(
        Head.text("verdict"),
        row -> (row.valid() && context.hasOwnQuota(row)) ? Cell.of("throttled") : verdict(row),
        pair -> Cell.of(isCompared(pair) ? "" : "(not compared)"));
    List<String> values = context.comparison().values();
    String baseline = (values.size() == 1 ? "only " : "baseline: ") + values.get(0);
    return table.build(
        "By " + context.comparison().key().label() + " (" + baseline + ")",
        ComparisonNotes.of(context));
  }

  private static boolean isCompared(Pair pair) {
    return pair.valid() && pair.differences().stream().anyMatch(one -> one.estimate().isPresent());
  }

  private static String marginOfError(Row row) {
    double pct = row.qpsErrorPct();
    return pct > 100 ? Units.error(pct) : Units.percent(pct, 1);
  }

  private static String littlesLaw(Row row) {
    return Units.signedPercent(row.result().littlesLawPct(), 1)
        + (row.result().breaksLittlesLaw() ? "!" : "");
  }

  private static void latency(ReportContext context, RowTable table, FigureColumn column) {
    Head head = Head.figures(column.heading());
    table.compared(
        column.equals(FigureColumn.P999) ? head.asOptional() : head,
        checkable(context, column),
        pair -> change(pair, column.metric()));
  }

  /** Formats a figure with enough digits for a reader to recompute its group's changes. */
  private static Function<Row, String> checkable(ReportContext context, FigureColumn column) {
    IdentityHashMap<Row, String> texts = new IdentityHashMap<>();
    for (ReportContext.Group group : context.groups()) {
      if (Differences.COMPARED.contains(column.metric())
          && group.pairs().stream()
              .anyMatch(pair -> pair.change(column.metric()).printedAsNumber())) {
        double[] values =
            group.rows().stream().map(Row::measured).mapToDouble(column::value).toArray();
        List<String> own =
            column.isLatency() ? ComparedFigures.ms(values) : ComparedFigures.rates(values);
        for (int i = 0; i < own.size(); i++) {
          texts.put(group.rows().get(i), own.get(i));
        }
      }
    }
    return row -> Objects.requireNonNullElseGet(texts.get(row), () -> column.cell(row.measured()));
  }

  static Cell change(Pair pair, Metric metric) {
    return pair.valid() ? ChangeCells.withInterval(pair.change(metric)) : Cell.EMPTY;
  }

  private static String bottleneck(Row row) {
    boolean known =
        row.result().foundCause().filter(cause -> cause.kind() != Cause.Kind.UNKNOWN).isPresent();
    return known ? String.join(", ", Bottlenecks.labels(row.result())) : "";
  }

  static Cell verdict(Row row) {
    // spaces let a list of codes wrap
    return row.valid()
        ? Cell.EMPTY
        : new Cell(row.verdict().replace("+", " + "), "", row.unusable() ? Tone.BAD : Tone.NEUTRAL);
  }

  /** One chart for each compared value and metric that has confidence intervals. */
  private static List<Block> intervals(ReportContext context) {
    Map<String, List<IntervalChart.Row>> charts = new LinkedHashMap<>();
    for (ReportContext.Group group : context.groups()) {
      for (Pair pair : group.pairs()) {
        String step =
            " (95% confidence interval), "
                + ValueLabels.step(
                    context.comparison().key(), pair.base().value(), pair.other().value());
        if (!pair.base().open()) {
          add(charts, "Change in requests per second" + step, group, pair, Pair::throughput);
        }
        add(charts, "Change in p99 latency" + step, group, pair, Pair::tail);
      }
    }
    List<Figure> figures = new ArrayList<>();
    charts.forEach(
        (title, rows) -> {
          List<IntervalChart.Row> shown = Subsets.first(rows, MAX_CHARTED_TESTS);
          String part =
              shown.size() < rows.size() ? ", first " + Units.count(shown.size(), "test") : "";
          figures.add(
              Figure.of(
                  new IntervalChart(title + part, TOLERANCE_PCT, shown),
                  "changes-" + figures.size()));
        });
    return figures.isEmpty() ? List.of() : List.of(new Block.Plots(figures));
  }

  private static void add(
      Map<String, List<IntervalChart.Row>> charts,
      String title,
      ReportContext.Group group,
      Pair pair,
      Function<Pair, Change> of) {
    Change change = of.apply(pair);
    if (pair.valid() && Double.isFinite(change.low())) {
      charts
          .computeIfAbsent(title, t -> new ArrayList<>())
          .add(HeadlineChart.row(group.name(), change));
    }
  }
}
