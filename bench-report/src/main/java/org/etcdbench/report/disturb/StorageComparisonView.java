package org.etcdbench.report.disturb;

import java.util.ArrayList;
import java.util.List;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.stats.Interval;
import org.etcdbench.report.summary.StorageFigure;
import org.etcdbench.report.util.ChangeFormat;
import org.etcdbench.report.util.RatioText;
import org.etcdbench.report.util.Texts;

/** Compares storage results, with a table for each variant. */
public final class StorageComparisonView {
  private StorageComparisonView() {}

  public static Document of(StorageComparison comparison) {
    List<String> names = comparison.sides().stream().map(DisturbComparison.Side::name).toList();
    List<Block> blocks = new ArrayList<>();
    comparison.sentences().forEach(sentence -> blocks.add(new Block.Prose(sentence)));
    String undecided = comparison.complete() ? "may be small" : "incomplete";
    for (String variant : names) {
      List<List<String>> rows =
          comparison.changes().stream()
              .filter(change -> change.variant().equals(variant))
              .map(change -> row(change, undecided))
              .toList();
      if (!rows.isEmpty()) {
        blocks.add(
            Table.of(
                "", "", List.of("", names.get(0), variant, "ratio", "95% interval", ""), 1, rows));
      }
    }
    boolean marked = !comparison.changes().stream().allMatch(StorageComparison.Change::beyondNoise);
    blocks.add(
        new Block.Prose(
            Texts.join(
                " ",
                "Figures are geometric means over all sizes and runs.",
                marked ? ChangeFormat.LEGEND : "")));
    String runs = Units.count(comparison.pairs(), "run");
    return Document.of("Storage: " + String.join(" vs ", names) + ", " + runs + " each", blocks);
  }

  private static List<String> row(StorageComparison.Change change, String undecided) {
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
        ChangeFormat.marked(ratio.ratio(), change.beyondNoise()),
        ratio.interval("-"),
        change.differs() ? direction : change.beyondNoise() ? undecided : "");
  }
}
