package org.etcdbench.report.format;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.format.terminal.Wrap;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.table.GeneratorColumns;
import org.etcdbench.report.table.Row;
import org.etcdbench.report.table.RowColumn;
import org.etcdbench.report.table.RowGroup;

/**
 * What the load generator cost, and what of the response time is its own: the scenarios of a
 * comparison once more. One thread writes one table.
 */
final class GeneratorTable {
  /** How much service time may fall short of response time under a closed load, in percent. */
  private static final int AGREEMENT_PCT = 2;

  private final Comparison comparison;
  private final List<RowGroup> groups;
  private final List<Row> rows;

  private GeneratorTable(Comparison comparison) {
    this.comparison = comparison;
    this.groups = RowGroup.of(comparison);
    this.rows = groups.stream().flatMap(group -> group.rows().stream()).toList();
  }

  /**
   * Writes the table, or nothing where neither times nor the generator were recorded.
   *
   * @throws IOException if {@code out} does
   */
  static void write(Comparison comparison, Appendable out) throws IOException {
    new GeneratorTable(comparison).write(out);
  }

  private void write(Appendable out) throws IOException {
    if (any(GeneratorTable::recordsGenerator) || showsTimes()) {
      out.append("\nLoad generator, by " + comparison.key().label() + "\n");
      Wrap.writeProse(legend(), out);
      out.append('\n');
      List<Column> columns = columns().stream().map(Column::of).toList();
      String key = comparison.key().label();
      new ComparisonGrid(key, columns, "", row -> List.of(""), pair -> "").of(groups).write(out);
    }
    writeAgreement(out);
  }

  /**
   * Times tell something of their own under an open load, or where they should agree and do not.
   */
  private boolean showsTimes() {
    return any(row -> (row.open() && recordsTimes(row)) || !agrees(row));
  }

  private String legend() {
    return columns().stream().map(RowColumn::legend).collect(Collectors.joining("; "))
        + (showsTimes() ? "; response time is service time plus send delay" : "");
  }

  private List<RowColumn> columns() {
    List<RowColumn> columns = new ArrayList<>();
    if (showsTimes()) {
      columns.addAll(GeneratorColumns.TIMES);
    }
    if (any(row -> GeneratorColumns.WAITED.value().applyAsDouble(row) > 0)) {
      columns.add(GeneratorColumns.WAITED);
    }
    columns.addAll(GeneratorColumns.COST);
    return columns.stream().filter(RowColumn::inTexts).toList();
  }

  private static boolean recordsGenerator(Row row) {
    return GeneratorColumns.COST.stream()
        .anyMatch(column -> column.inTexts() && !column.cell(row).isEmpty());
  }

  /** Whether both times of successful requests are known; another tool gives one. */
  private static boolean recordsTimes(Row row) {
    return row.measured().service().count() > 0;
  }

  /** Whether requests took as long from the moment they were due as from the moment of sending. */
  private static boolean agrees(Row row) {
    return !recordsTimes(row)
        || (isShort(row, Metrics.LATENCY_MEAN, Metrics.SERVICE_MEAN)
            && isShort(row, Metrics.LATENCY_P99, Metrics.SERVICE_P99));
  }

  private static boolean isShort(Row row, Metric response, Metric service) {
    return response.of(row.measured()) <= service.of(row.measured()) * (1 + AGREEMENT_PCT / 100.0);
  }

  private void writeAgreement(Appendable out) throws IOException {
    List<Row> closed = rows.stream().filter(row -> !row.open() && recordsTimes(row)).toList();
    long apart = closed.stream().filter(row -> !agrees(row)).count();
    String where = any(Row::open) ? " of closed-loop tests" : "";
    if (apart > 0) {
      out.append("\nResponse time" + where + " is more than " + AGREEMENT_PCT);
      out.append("% above service time in " + apart + " of " + closed.size() + " tests:\n");
      out.append("in those tests, the generator sent requests noticeably later than scheduled.\n");
    } else if (!closed.isEmpty()) {
      out.append("\nResponse and service time" + where + " agree within ");
      out.append(AGREEMENT_PCT + "% (mean and p99).\n");
    }
  }

  private boolean any(Predicate<Row> property) {
    return rows.stream().anyMatch(property);
  }
}
