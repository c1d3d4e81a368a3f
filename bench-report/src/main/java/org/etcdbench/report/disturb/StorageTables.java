package org.etcdbench.report.disturb;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.summary.StorageFigure;
import org.etcdbench.report.summary.StorageSize;
import org.etcdbench.report.util.PlainTable;

/** The tables of a storage result, for all formats. */
final class StorageTables {
  private static final String NONE = "-";

  /** The lines of the summary, in which related figures share a cell. */
  private static final List<Line> BRIEF =
      List.of(
          new Line("Size reached (MiB)", List.of(StorageFigure.SIZE)),
          new Line(
              "Writes: median / p99 (ms)",
              List.of(StorageFigure.WRITE_P50, StorageFigure.WRITE_P99)),
          new Line(
              "Reads: median / p99 (ms)", List.of(StorageFigure.READ_P50, StorageFigure.READ_P99)),
          new Line(
              "13 MB list: time / load's p99 (ms)",
              List.of(StorageFigure.LIST_TIME, StorageFigure.LIST_P99)),
          new Line(
              "The same list in pages (ms)",
              List.of(StorageFigure.PAGED_LIST_TIME, StorageFigure.PAGED_LIST_P99)),
          new Line("Restart (s)", List.of(StorageFigure.RESTART_TIME)),
          new Line("New member catches up (s)", List.of(StorageFigure.CATCH_UP_TIME)),
          new Line(
              "Compaction: time (s) / p99 (ms)",
              List.of(StorageFigure.COMPACTION_TIME, StorageFigure.COMPACTION_P99)),
          new Line(
              "Defragmentation: time / blocked (s)",
              List.of(StorageFigure.DEFRAGMENTATION_TIME, StorageFigure.BLOCKED_TIME)),
          new Line("Space recovered (MiB)", List.of(StorageFigure.RECOVERED)),
          new Line(
              "Peak memory: heap / mapped (MiB)",
              List.of(StorageFigure.HEAP, StorageFigure.MAPPED)));

  private record Line(String label, List<StorageFigure> figures) {}

  private StorageTables() {}

  /** The summary's table, with a column for each size. */
  static Table brief(StorageAnswer answer) {
    List<StorageSize> sizes = answer.sizes();
    List<List<String>> rows = new ArrayList<>();
    for (Line line : BRIEF) {
      if (!Collections.disjoint(line.figures(), answer.figures())) {
        rows.add(
            row(
                line.label(),
                sizes,
                size ->
                    line.figures().stream()
                        .map(
                            figure ->
                                size.range(figure)
                                    .map(range -> figure.unit().number(range.median()))
                                    .orElse(NONE))
                        .collect(Collectors.joining(" / "))));
      }
    }
    return Table.of("", "", row("", sizes, size -> Units.spaced(size.label())), 1, rows);
  }

  /** Every figure with its range, and the memory of each member. */
  static List<PlainTable> all(StorageAnswer answer) {
    if (answer.sizes().isEmpty()) {
      return List.of();
    }
    List<PlainTable> tables = new ArrayList<>();
    tables.add(
        new PlainTable(
            "Figures by database size",
            (answer.runs() > 1 ? "Medians of the runs, with their range. " : "")
                + "A p99 during an event is that of the load's slowest operation, and needs 1,000 of its requests. Memory is that of the member with the most.",
            row("", answer.sizes(), size -> Units.spaced(size.label())),
            1,
            answer.figures().stream()
                .map(
                    figure ->
                        row(
                            figure.label() + " (" + figure.unit().symbol() + ")",
                            answer.sizes(),
                            size -> cell(size, figure)))
                .toList()));
    List<List<String>> members =
        answer.sizes().stream()
            .flatMap(
                size ->
                    size.runs().stream()
                        .flatMap(
                            run ->
                                run.memory().stream()
                                    .map(
                                        peak ->
                                            List.of(
                                                Units.spaced(size.label()),
                                                Integer.toString(run.run()),
                                                peak.member(),
                                                Units.bytes(peak.residentBytes()),
                                                Units.bytes(peak.heapBytes()),
                                                Units.bytes(peak.mappedBytes())))))
            .toList();
    if (!members.isEmpty()) {
      tables.add(
          new PlainTable(
              "Peak memory of each member",
              "Sampled once a second. The heap is all that the Go runtime holds. Mapped pages are the database file and the program, which the kernel can reclaim.",
              List.of("database", "run", "member", "resident", "heap", "mapped"),
              3,
              members));
    }
    return tables;
  }

  private static String cell(StorageSize size, StorageFigure figure) {
    StorageFigure.Unit unit = figure.unit();
    return size.range(figure)
        .map(
            range ->
                unit.number(range.median())
                    + (size.runs().size() == 1
                        ? ""
                        : " (" + unit.number(range.min()) + "-" + unit.number(range.max()) + ")"))
        .orElse(NONE);
  }

  private static List<String> row(
      String label, List<StorageSize> sizes, Function<StorageSize, String> cell) {
    return Stream.concat(Stream.of(label), sizes.stream().map(cell)).toList();
  }
}
