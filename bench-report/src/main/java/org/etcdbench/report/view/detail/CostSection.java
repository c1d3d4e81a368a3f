package org.etcdbench.report.view.detail;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.etcdbench.report.compare.Difference;
import org.etcdbench.report.doc.Section;
import org.etcdbench.report.doc.Table.Cell;
import org.etcdbench.report.doc.Table.Head;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.metric.WalCounter;
import org.etcdbench.report.stats.RatioEstimate;

/** Shows the resources that the members used, and each change with its confidence interval. */
public final class CostSection {
  private CostSection() {}

  /** Empty if no row has a cost. */
  public static Optional<Section> of(ReportContext context) {
    if (context.rows().noneMatch(row -> Metrics.COSTS.stream().anyMatch(row::has))) {
      return Optional.empty();
    }
    RowTable table = new RowTable(context);
    for (Metric metric : Metrics.COSTS) {
      Head head =
          Head.figures(metric.title()).under(isPeak(metric) ? "peak" : metric.unit().basis());
      table.compared(head, row -> value(row, metric), pair -> change(pair, metric));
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

  private static boolean isPeak(Metric metric) {
    return metric.aggregation() == Metric.Aggregation.MEAN_OF_PEAKS;
  }

  private static String value(Row row, Metric metric) {
    if (!row.has(metric)) {
      return "";
    }
    return metric.unit().format(row.value(metric)) + (isDoubled(row, metric) ? "*" : "");
  }

  private static boolean isDoubled(Row row, Metric metric) {
    return row.has(metric) && WalCounter.doubled(metric, row.result());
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
    if (context.rows().anyMatch(row -> isDoubled(row, Metrics.BYTES_WAL))) {
      notes.add("A WAL size marked * is about twice the real size: " + WalCounter.DIFFERS + ".");
    }
    boolean alternated =
        context.comparison().key().ofScenario().isEmpty()
            && compared.stream().anyMatch(cost -> cost.has(RatioEstimate.Design.PAIRED));
    ComparisonNotes.addChanges(
        compared,
        alternated ? "the mean ratio within a pair of runs" : ComparisonNotes.QUOTIENT,
        notes);
    if (compared.stream().anyMatch(cost -> isPeak(cost.metric()))) {
      notes.add("The change in memory is estimated for equal amounts of data.");
    }

    compared.stream()
        .filter(cost -> cost.estimate().isEmpty())
        .map(cost -> "A blank change in " + cost.metric().name() + ": " + cost.whyNot() + ".")
        .distinct()
        .forEach(notes::add);
    return String.join(" ", notes);
  }
}
