package org.etcdbench.report.html;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.etcdbench.report.internal.doc.Block;
import org.etcdbench.report.internal.doc.Figure;
import org.etcdbench.report.internal.doc.Section;
import org.etcdbench.report.internal.doc.Table;
import org.etcdbench.report.internal.write.HtmlWriter;
import org.etcdbench.report.summary.TrendAnswer;
import org.etcdbench.report.trend.Trend;
import org.etcdbench.report.trend.TrendPoint;
import org.etcdbench.report.trend.TrendSeries;

/**
 * One page about what changed over results, in one file: no network, nothing that scripts or styles
 * are needed for. Has no state, so is safe for several threads.
 */
public final class TrendPage {
  /** Of each series in its table; {@code --json} has all. */
  private static final int MOST_POINTS = 100;

  private TrendPage() {}

  /**
   * What is to be said of a trend in words, which all formats for people share.
   *
   * @param sentence what became of it, in one sentence
   * @param basis what that rests on
   * @param json all of it, for whoever calculates with it
   */
  public record Remarks(String sentence, String basis, String json) {}

  /**
   * Writes the page.
   *
   * @throws IOException if {@code out} does
   */
  public static void write(Trend trend, Remarks remarks, Appendable out) throws IOException {
    TrendAnswer answer = TrendAnswer.of(trend);
    HtmlWriter.write(
        TrendSheet.of(trend, answer, remarks)
            .document(List.of(TrendChanges.of(trend, answer), series(trend, answer))),
        remarks.json(),
        "etcd-bench",
        out);
  }

  private static Section series(Trend trend, TrendAnswer answer) {
    Map<String, List<TrendSeries>> byRow =
        trend.series().stream()
            .collect(
                Collectors.groupingBy(
                    series ->
                        answer.nameOf(series) + (series.current() ? "" : " (no longer measured)"),
                    LinkedHashMap::new,
                    Collectors.toList()));
    List<Block> groups = new ArrayList<>();
    int number = 0;
    for (Map.Entry<String, List<TrendSeries>> row : byRow.entrySet()) {
      List<Figure> drawings = new ArrayList<>();
      List<Block> tables = new ArrayList<>();
      for (TrendSeries series : row.getValue()) {
        number++;
        drawings.add(new Figure(TrendDrawing.of(series), "trend-" + number));
        tables.add(points(series));
      }
      groups.add(
          new Block.Group(
              row.getKey(),
              List.of(
                  new Block.Prose(row.getValue().get(0).bed().label() + "."),
                  new Block.Plots(drawings),
                  new Block.Folded("As tables", tables))));
    }
    String intro =
        "Each dot is a result. Horizontal lines show the geometric mean between changes. Circled dots are outliers.";
    return new Section("series", "History by test", intro, groups);
  }

  private static Table points(TrendSeries series) {
    List<TrendPoint> all = series.points();
    List<Table.Line> lines = new ArrayList<>();
    for (TrendPoint point : all.subList(Math.max(0, all.size() - MOST_POINTS), all.size())) {
      lines.add(Table.Line.of(point.resultId(), TrendDrawing.text(series.metric(), point.value())));
    }
    String note =
        all.size() > MOST_POINTS
            ? "Showing the latest " + MOST_POINTS + " of " + all.size() + " results."
            : "";
    return Table.plain(
        series.metric().name(),
        note,
        List.of(Table.Head.text("result"), Table.Head.figures(series.metric().name())),
        lines);
  }
}
