package org.etcdbench.report.disturb;

import static org.etcdbench.core.util.Units.BYTES_PER_MIB;

import java.util.ArrayList;
import java.util.List;
import org.etcdbench.core.scenario.ByteSizes;
import org.etcdbench.core.scenario.Database;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.chart.SizeChart;
import org.etcdbench.report.chart.Unit;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.doc.Figure;
import org.etcdbench.report.doc.Section;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.summary.StorageFigure;
import org.etcdbench.report.summary.StorageSize;
import org.etcdbench.report.util.Groups;

/** The figures of a storage result, by database size. */
public final class StorageView {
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

  private StorageView() {}

  public static Document of(StorageAnswer answer) {
    List<Block> brief = answer.sizes().isEmpty() ? List.of() : List.of(StorageTables.brief(answer));
    Block.Answer status =
        DisturbView.status(answer.standing(), answer.sentences(), answer.runs(), true);
    // for a single run, a caveat already gives the reason
    String reason = answer.runs() == 1 ? "" : status.reason();
    List<Block> summary =
        List.of(
            Block.Answer.of(status.tone(), status.word(), answer.sentences(), reason),
            new Block.Fitted(List.of(), 1, variant -> brief),
            new Block.Prose(String.join(" ", answer.caveats())));
    return Document.of(answer.title(), summary).plus(() -> List.of(bySize(answer)));
  }

  private static Section bySize(StorageAnswer answer) {
    List<Block> blocks = new ArrayList<>();
    for (List<StorageSize> family : Groups.by(answer.sizes(), StorageView::family).values()) {
      Database database = family.get(0).database();
      blocks.add(
          new Block.Prose(
              "Values of "
                  + Units.spaced(ByteSizes.exact(database.valueSizeBytes()))
                  + ", "
                  + Units.count(database.history(), "revision")
                  + " for each key, and "
                  + database.freePct()
                  + "% free space."));
      blocks.add(new Block.Plots(figures(family, "storage-" + blocks.size())));
    }
    StorageTables.all(answer).forEach(table -> blocks.add(Table.of(table)));
    return new Section("storage", "By database size", "", true, blocks);
  }

  /** A line may only join databases that differ in nothing but their size. */
  private static List<Number> family(StorageSize size) {
    Database database = size.database();
    return List.of(database.history(), database.freePct(), database.valueSizeBytes());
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
            Figure.of(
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
