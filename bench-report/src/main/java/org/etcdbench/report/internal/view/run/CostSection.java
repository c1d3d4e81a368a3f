package org.etcdbench.report.internal.view.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.etcdbench.report.compare.Difference;
import org.etcdbench.report.internal.MetricText;
import org.etcdbench.report.internal.doc.Section;
import org.etcdbench.report.internal.doc.Table.Cell;
import org.etcdbench.report.internal.doc.Table.Head;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.table.Pair;
import org.etcdbench.report.table.Row;

/** Shows the resources that the members used, and each change with its confidence interval. */
final class CostSection {
  private static final String PEAK = "peak memory";
  private static final String PER_WRITE = "per write";

  private static final List<Column> COLUMNS =
      List.of(
          new Column(Metrics.CPU, Head.figures("CPU").under("per request")),
          new Column(Metrics.MEMORY_HEAP, Head.figures("heap").under(PEAK)),
          new Column(Metrics.MEMORY_RESIDENT, Head.figures("resident").under(PEAK)),
          new Column(Metrics.BYTES_DISK, Head.figures("to disk").under(PER_WRITE)),
          new Column(Metrics.BYTES_WAL, Head.figures("to WAL").under(PER_WRITE)),
          new Column(Metrics.BYTES_PEER, Head.figures("to peers").under(PER_WRITE)));

  private record Column(Metric metric, Head head) {}

  private CostSection() {}

  /** Empty if no row has a cost. */
  static Optional<Section> of(ReportContext context) {
    if (context.rows().noneMatch(row -> Metrics.COSTS.stream().anyMatch(row::has))) {
      return Optional.empty();
    }
    RowTable table = new RowTable(context);
    for (Column column : COLUMNS) {
      Metric metric = column.metric();
      table.compared(column.head(), row -> value(row, metric), pair -> change(pair, metric));
    }
    table.cells(
        Head.text("verdict"), row -> row.unusable() ? ComparisonSection.verdict(row) : Cell.EMPTY);
    return Optional.of(
        new Section(
            "costs",
            "Members' costs",
            "The CPU time, memory, disk and network traffic that the members needed.",
            List.of(table.build("", note(context)))));
  }

  private static String value(Row row, Metric metric) {
    return row.has(metric) ? MetricText.of(metric, row.value(metric)) : "";
  }

  private static Cell change(Pair pair, Metric metric) {
    return pair.costs().stream().anyMatch(cost -> cost.metric().equals(metric))
        ? ComparisonSection.change(pair, metric)
        : Cell.EMPTY;
  }

  private static String note(ReportContext context) {
    List<Difference> compared =
        context.pairs().filter(Pair::valid).flatMap(pair -> pair.costs().stream()).toList();
    List<String> notes = new ArrayList<>();
    notes.add(
        "CPU time and bytes are sums over the members. Memory is that of the largest member.");
    ComparisonNotes.addChanges(compared, notes);
    if (compared.stream().anyMatch(cost -> cost.metric().unit() == Metric.Unit.BYTES)) {
      notes.add("Memory is an exception: its change is estimated for equal amounts of data.");
    }
    compared.stream()
        .filter(cost -> cost.estimate().isEmpty())
        .map(cost -> "A blank change in " + cost.metric().name() + ": " + cost.whyNot() + ".")
        .distinct()
        .forEach(notes::add);
    return String.join(" ", notes);
  }
}
