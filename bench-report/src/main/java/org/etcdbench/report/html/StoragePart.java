package org.etcdbench.report.html;

import static org.etcdbench.core.internal.Units.BYTES_PER_MIB;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.scenario.ByteSizes;
import org.etcdbench.core.scenario.Database;
import org.etcdbench.report.chart.SizeChart;
import org.etcdbench.report.chart.Unit;
import org.etcdbench.report.internal.doc.Block;
import org.etcdbench.report.internal.doc.Figure;
import org.etcdbench.report.internal.doc.Section;
import org.etcdbench.report.internal.doc.Table;
import org.etcdbench.report.summary.StorageAnswer;
import org.etcdbench.report.summary.StorageFigure;
import org.etcdbench.report.summary.StorageSize;
import org.etcdbench.report.summary.StorageTables;

/** Each figure of a storage result against the size of the database. */
final class StoragePart {

  private static final List<Plot> PLOTS =
      List.of(
          new Plot(
              "Peak memory of a member",
              List.of(StorageFigure.RESIDENT, StorageFigure.HEAP, StorageFigure.MAPPED)),
          new Plot(
              "Compaction and defragmentation",
              List.of(
                  StorageFigure.COMPACTION_TIME,
                  StorageFigure.DEFRAGMENTATION_TIME,
                  StorageFigure.BLOCKED_TIME)),
          new Plot(
              "Latency during events",
              List.of(
                  StorageFigure.LIST_P99,
                  StorageFigure.PAGED_LIST_P99,
                  StorageFigure.COMPACTION_P99)),
          new Plot(
              "Latency without an event",
              List.of(
                  StorageFigure.WRITE_P50,
                  StorageFigure.WRITE_P99,
                  StorageFigure.READ_P50,
                  StorageFigure.READ_P99)),
          new Plot(
              "Starting a member",
              List.of(StorageFigure.RESTART_TIME, StorageFigure.CATCH_UP_TIME)),
          new Plot(
              "A list of 13 MB", List.of(StorageFigure.LIST_TIME, StorageFigure.PAGED_LIST_TIME)),
          new Plot("Space", List.of(StorageFigure.SIZE, StorageFigure.RECOVERED)));

  /** Figures of one unit. */
  private record Plot(String title, List<StorageFigure> figures) {}

  private StoragePart() {}

  static Sheet sheet(StorageAnswer answer, BenchResult result, String title) {
    return DisturbPart.sheet(
        title.isBlank() ? answer.title() : title, answer.standing(), answer.sentences(), result);
  }

  static Section of(StorageAnswer answer) {
    // a line may only join databases that differ in nothing but their size
    Collection<List<StorageSize>> families =
        answer.sizes().stream()
            .collect(
                Collectors.groupingBy(
                    size ->
                        List.of(
                            size.database().history(),
                            size.database().freePct(),
                            size.database().valueSizeBytes()),
                    LinkedHashMap::new,
                    Collectors.toList()))
            .values();
    List<Block> blocks = new ArrayList<>();
    for (List<StorageSize> family : families) {
      Database database = family.get(0).database();
      blocks.add(
          new Block.Prose(
              "Values of "
                  + ByteSizes.exact(database.valueSizeBytes())
                  + ", "
                  + Units.count(database.history(), "revision")
                  + " for each key, and "
                  + database.freePct()
                  + "% free space."));
      blocks.add(new Block.Plots(figures(family, "storage-" + blocks.size())));
    }
    StorageTables.all(answer).forEach(table -> blocks.add(Table.of(table)));
    blocks.add(new Block.Prose(String.join(" ", answer.caveats())));
    return new Section("storage", "By database size", "", true, blocks);
  }

  private static List<Figure> figures(List<StorageSize> sizes, String id) {
    List<Figure> figures = new ArrayList<>();
    for (Plot plot : PLOTS) {
      List<SizeChart.Line> lines =
          plot.figures().stream()
              .map(figure -> line(figure, sizes))
              .filter(line -> !line.values().isEmpty())
              .toList();
      if (!lines.isEmpty()) {
        figures.add(
            new Figure(
                new SizeChart(plot.title(), unit(plot.figures().get(0)), lines),
                id + "-" + figures.size()));
      }
    }
    return figures;
  }

  private static SizeChart.Line line(StorageFigure figure, List<StorageSize> sizes) {
    return new SizeChart.Line(
        figure.label(),
        sizes.stream()
            .flatMap(
                size ->
                    size.range(figure).stream()
                        .map(
                            range ->
                                new SizeChart.Value(
                                    size.database().sizeBytes() / BYTES_PER_MIB,
                                    range.median(),
                                    range.min(),
                                    range.max())))
            .toList());
  }

  private static Unit unit(StorageFigure figure) {
    return switch (figure.unit()) {
      case MS -> Unit.MS;
      case SECONDS -> Unit.SECONDS;
      case MIB -> Unit.MIB;
    };
  }
}
