package org.etcdbench.report.format;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.internal.Units;
import org.etcdbench.report.digits.RatioText;
import org.etcdbench.report.format.terminal.TextGrid;
import org.etcdbench.report.format.terminal.Tint;
import org.etcdbench.report.stats.Interval;
import org.etcdbench.report.summary.DisturbComparison;
import org.etcdbench.report.summary.StorageAnswer;
import org.etcdbench.report.summary.StorageComparison;
import org.etcdbench.report.summary.StorageFigure;
import org.etcdbench.report.summary.StorageSize;
import org.etcdbench.report.summary.StorageTables;

/** A storage result, or a comparison of several, for a terminal. */
public final class StorageText {
  private StorageText() {}

  /**
   * Writes the answer, and a table with a column for each size.
   *
   * @throws IOException if {@code out} does
   */
  public static void write(StorageAnswer answer, int width, boolean colours, Appendable out)
      throws IOException {
    SummaryPage page =
        DisturbText.head(answer.title(), answer.standing(), answer.sentences(), width, colours);
    List<StorageSize> left = answer.sizes();
    while (!left.isEmpty()) {
      int fitting = left.size();
      while (fitting > 1
          && grid(StorageTables.brief(answer, left.subList(0, fitting))).width() > width) {
        fitting--;
      }
      page.blank();
      page.add(grid(StorageTables.brief(answer, left.subList(0, fitting))).lines());
      left = left.subList(fitting, left.size());
    }
    if (!answer.caveats().isEmpty()) {
      page.blank();
      page.paragraph(String.join(" ", answer.caveats()));
    }
    page.write(out);
  }

  /**
   * Writes the conclusion, and each figure's ratio to the baseline.
   *
   * @throws IOException if {@code out} does
   */
  public static void write(StorageComparison comparison, int width, Appendable out)
      throws IOException {
    List<String> names = comparison.sides().stream().map(DisturbComparison.Side::name).toList();
    SummaryPage page = new SummaryPage(width, false);
    page.title(
        "Storage: "
            + String.join(" vs ", names)
            + ", "
            + Units.count(comparison.pairs(), "run")
            + " each");
    page.blank();
    comparison.sentences().forEach(page::paragraph);
    comparison.changes().stream()
        .collect(
            Collectors.groupingBy(
                StorageComparison.Change::variant, LinkedHashMap::new, Collectors.toList()))
        .forEach(
            (variant, changes) -> {
              page.blank();
              page.add(
                  grid(Stream.concat(
                              Stream.of(
                                  List.of("", names.get(0), variant, "ratio", "95% interval", "")),
                              changes.stream().map(StorageText::row))
                          .toList())
                      .lines());
            });
    page.blank();
    page.paragraph("Figures are geometric means over all sizes and runs.");
    page.write(out);
  }

  private static List<String> row(StorageComparison.Change change) {
    StorageFigure.Unit unit = change.figure().unit();
    Interval interval = change.interval();
    String direction = change.ratio() < 1 ? "lower" : "higher";
    RatioText ratio =
        interval == null
            ? new RatioText(change.ratio())
            : new RatioText(change.ratio(), interval.low(), interval.high());
    return List.of(
        change.figure().label() + " (" + unit.symbol() + ")",
        unit.number(change.baseline()),
        unit.number(change.value()),
        ratio.ratio(),
        ratio.interval("-"),
        change.differs() ? direction : interval == null || interval.contains(1) ? "" : "maybe");
  }

  private static TextGrid grid(List<List<String>> rows) {
    TextGrid grid = new TextGrid(rows.get(0).size(), Set.of(0));
    rows.forEach(row -> grid.addCells(row.stream().map(Tint::plain).toList()));
    return grid;
  }
}
