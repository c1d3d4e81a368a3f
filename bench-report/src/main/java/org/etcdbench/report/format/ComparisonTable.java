package org.etcdbench.report.format;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.Difference;
import org.etcdbench.report.compare.DifferenceText;
import org.etcdbench.report.format.terminal.Wrap;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.stats.LogEstimate;
import org.etcdbench.report.stats.RatioEstimate;
import org.etcdbench.report.summary.Mark;
import org.etcdbench.report.table.FigureColumn;
import org.etcdbench.report.table.Pair;
import org.etcdbench.report.table.Row;
import org.etcdbench.report.table.RowGroup;
import org.etcdbench.report.text.MarkdownTable;

/**
 * A comparison as text, or what a table in another form is made of. One thread writes one table.
 */
final class ComparisonTable {
  private static final int VERDICT_WIDTH = 17;

  /** Beyond it the interval says no more than that too little is known. */
  private static final int LARGEST_ERROR_PCT = 100;

  private final Comparison comparison;
  private final List<RowGroup> groups;
  private final List<Row> rows;

  ComparisonTable(Comparison comparison) {
    this.comparison = comparison;
    this.groups = RowGroup.of(comparison);
    this.rows = groups.stream().flatMap(group -> group.rows().stream()).toList();
  }

  /**
   * Writes a comparison.
   *
   * @throws IOException if {@code out} does
   */
  static void write(Comparison comparison, Appendable out) throws IOException {
    new ComparisonTable(comparison).write(out);
  }

  private void write(Appendable out) throws IOException {
    Optional<String> base = comparison.base();
    if (base.isEmpty()) {
      out.append("There is nothing to compare.\n");
      return;
    }
    String which = comparison.values().size() == 1 ? "only" : "baseline:";
    out.append("By " + comparison.key().label() + " (" + which + " " + base.get() + ")\n");
    Wrap.writeProse(legend(), out);
    out.append('\n');
    grid().of(groups).write(out);
    List<String> notes = footnotes();
    if (!notes.isEmpty()) {
      out.append('\n').append(String.join("\n", notes)).append('\n');
    }
  }

  private ComparisonGrid grid() {
    return new ComparisonGrid(
        comparison.key().label(),
        columns(),
        "verdict",
        row ->
            Wrap.at(
                row.verdict() + (row.result().throttled() ? " (throttled)" : ""), VERDICT_WIDTH),
        ComparisonTable::remark);
  }

  /** The table for a pull request or a wiki. */
  MarkdownTable markdown() {
    return grid().markdown(groups);
  }

  /** Its lines, alike but for the key in each group, the base's first. */
  List<RowGroup> groups() {
    return groups;
  }

  /** What its columns mean. */
  String legend() {
    boolean open = any(Row::open);
    boolean closed = any(row -> !row.open());
    return Stream.of(
            open ? "offered: scheduled requests per second; " : "",
            "qps: successful requests per second across all runs, \u00b1 its 95% confidence interval; ",
            "mean, p50, p99: response time in ms",
            open ? ", measured from the scheduled send time" : "",
            closed ? "; Little: deviation of qps x mean from the client count" : "",
            closed ? "; 10/100 means 10 connections and 100 clients" : "",
            open ? "; 10@500/s means 10 connections and 500 requests per second" : "",
            ratios())
        .reduce("", String::concat);
  }

  private String ratios() {
    if (differences().noneMatch(difference -> difference.estimate().isPresent())) {
      return "";
    }
    boolean pairs = differences().anyMatch(of -> of.has(RatioEstimate.Design.PAIRED));
    return "; 0.50x: ratio of the two values above it, with its 95% confidence interval below"
        + (pairs ? " (runs are paired)" : "")
        + "; ~: no significant difference"
        + (differences().anyMatch(Difference::unconfirmed)
            ? "; maybe: the interval excludes 1, but among this many comparisons that can be chance (Benjamini-Hochberg)"
            : "");
  }

  private List<Column> columns() {
    List<Column> columns = new ArrayList<>();
    if (any(Row::open)) {
      columns.add(Column.plain(FigureColumn.OFFERED.name(), digits(FigureColumn.OFFERED)::cell));
    }
    columns.add(estimated(FigureColumn.QPS));
    columns.add(Column.plain("\u00b1", row -> percent(Metrics.QPS.errorPct95(row.result()))));
    for (FigureColumn latency : List.of(FigureColumn.MEAN, FigureColumn.P50, FigureColumn.P99)) {
      columns.add(estimated(latency));
    }
    if (any(row -> !row.open())) {
      String unmarked = any(ComparisonTable::breaksLittlesLaw) ? " " : "";
      columns.add(Column.plain("Little", row -> little(row, unmarked)));
    }
    return columns;
  }

  private ColumnDigits<Row> digits(FigureColumn column) {
    return ColumnDigits.of(column, rows, Row::measured);
  }

  private Column estimated(FigureColumn column) {
    return new Column(
        column.name(),
        digits(column)::cell,
        pair -> pair.valid() ? DifferenceText.cell(pair.by(column.metric())) : "",
        pair -> pair.valid() ? DifferenceText.interval(pair.by(column.metric()), "-") : "");
  }

  private static String remark(Pair pair) {
    if (!pair.valid()) {
      return "(not compared)";
    }
    return pair.printed().stream().anyMatch(of -> of.has(RatioEstimate.Design.WITHIN_RUN))
        ? "(within-run only)"
        : "";
  }

  private Stream<Difference> differences() {
    return groups.stream()
        .flatMap(group -> group.pairs().stream())
        .filter(Pair::valid)
        .flatMap(pair -> pair.printed().stream());
  }

  private static String little(Row row, String unmarked) {
    String mark = breaksLittlesLaw(row) ? "!" : unmarked;
    return Units.signedPercent(row.result().littlesLawPct(), 1) + mark;
  }

  private static boolean breaksLittlesLaw(Row row) {
    return row.result().breaksLittlesLaw();
  }

  /** Whether it looks as if it broke Little's law, and need not, for its figures are rounded. */
  private static boolean withinRounding(Row row) {
    return row.result().importedRow().isPresent()
        && !breaksLittlesLaw(row)
        && Math.abs(row.result().littlesLawPct()) > ScenarioResult.LITTLES_LAW_LIMIT_PCT;
  }

  private static boolean hasOneRun(Row row) {
    return Measured.runs(row.result()).size() == 1;
  }

  private static boolean lacksQuantile(Row row) {
    return Stream.of(Metrics.LATENCY_P50, Metrics.LATENCY_P99)
        .filter(metric -> !metric.withheldBy(row.result().verdict()))
        .anyMatch(
            metric -> Double.isNaN(row.value(metric)) && !Double.isNaN(metric.of(row.measured())));
  }

  /** What must be known of its figures, in lines. */
  List<String> footnotes() {
    List<String> notes = new ArrayList<>();
    if (any(row -> row.result().throttled())) {
      notes.add("throttled: " + Mark.THROTTLED.explanation());
    }
    if (differences().anyMatch(of -> of.shown() == Difference.Shown.TOO_FEW_RUNS)) {
      notes.add(
          "? too few runs: the difference may be noise. Use at least "
              + LogEstimate.MIN_RUNS
              + " runs per side, more for precision.");
    }
    if (differences().anyMatch(of -> of.has(RatioEstimate.Design.WITHIN_RUN))) {
      notes.add(
          "within-run only: based on the iterations of one run per side. The interval does not");
      notes.add("include run-to-run variation; measure several runs.");
    }
    if (any(ComparisonTable::hasOneRun)) {
      notes.add("\u00b1 needs at least 2 runs.");
    }
    if (any(ComparisonTable::lacksQuantile)) {
      notes.add(
          "A percentile is blank if fewer than "
              + Metrics.LEAST_BEYOND_QUANTILE
              + " successful requests were slower.");
    }
    if (any(ComparisonTable::breaksLittlesLaw)) {
      notes.add("! throughput \u00d7 mean latency does not match the client count (Little's law):");
      notes.add("  the two values were not measured on the same requests.");
    }
    if (any(ComparisonTable::withinRounding)) {
      notes.add(
          "A deviation above 2% without ! can be explained by rounding in the imported values.");
    }
    return notes;
  }

  private boolean any(Predicate<Row> property) {
    return rows.stream().anyMatch(property);
  }

  private static String percent(double value) {
    if (value > LARGEST_ERROR_PCT) {
      return ">" + LARGEST_ERROR_PCT + "%";
    }
    return Units.percent(value, 1);
  }
}
