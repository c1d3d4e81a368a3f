package org.etcdbench.report.format;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.CapacityResult;
import org.etcdbench.core.result.CapacityTrial;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.format.terminal.TextGrid;
import org.etcdbench.report.format.terminal.Tint;
import org.etcdbench.report.format.terminal.Wrap;
import org.etcdbench.report.summary.CapacityAnswer;
import org.etcdbench.report.summary.CapacityChange;
import org.etcdbench.report.table.CapacityCells;

/** What searches for the capacity have found, for a terminal: the answer, then the trials. */
public final class CapacityText {
  private static final int PROSE_WIDTH = 90;
  private static final int BADGE_WIDTH = 14;

  private final BenchResult result;
  private final int width;
  private final boolean colours;

  /**
   * Of a result.
   *
   * @param width of the terminal, in columns
   * @param colours whether it has any, and whoever looks wants them
   */
  public CapacityText(BenchResult result, int width, boolean colours) {
    this.result = result;
    this.width = width;
    this.colours = colours;
  }

  /**
   * Writes it.
   *
   * @throws IOException if {@code out} does
   */
  public void write(Appendable out) throws IOException {
    writeWrapped("", Tint.STRONG.of(Tint.plain(CapacityCells.title(result)), colours), 0, out);
    writeChanges(CapacityChange.bySize(result), out);
    for (CapacityAnswer answer : CapacityAnswer.of(result)) {
      out.append('\n');
      String badge = badge(answer);
      for (String sentence : CapacityCells.sentences(answer)) {
        writeWrapped(badge, Tint.plain(sentence), BADGE_WIDTH, out);
        badge = "";
      }
      for (CapacityResult search : answer.searches()) {
        out.append('\n');
        writeTrials(search, out);
      }
    }
  }

  private void writeChanges(List<CapacityChange> changes, Appendable out) throws IOException {
    if (!changes.isEmpty()) {
      out.append('\n');
    }
    for (CapacityChange change : changes) {
      String sentence = Tint.plain(change.sentence());
      writeWrapped("", RowWords.capitalized(sentence), 0, out);
    }
  }

  private String badge(CapacityAnswer answer) {
    Tint tint =
        switch (answer.standing()) {
          case RESULT -> Tint.GOOD;
          case PRELIMINARY, UNDECIDED, PARTIAL, GENERATOR -> Tint.DOUBT;
          case NONE -> Tint.BAD;
        };
    return tint.of(answer.standing().name(), colours);
  }

  private static void writeTrials(CapacityResult search, Appendable out) throws IOException {
    TextGrid grid =
        new TextGrid(
            CapacityCells.HEADERS.size(),
            Set.of(CapacityCells.FIRST_TEXT, CapacityCells.FIRST_TEXT + 1));
    grid.addCells(CapacityCells.HEADERS);
    for (CapacityTrial trial : search.trials()) {
      grid.addCells(CapacityCells.cells(trial));
    }
    grid.write(out);
  }

  private void writeWrapped(String before, String text, int indent, Appendable out)
      throws IOException {
    Wrap.write(before, indent, text, Math.min(width, PROSE_WIDTH), out);
  }
}
