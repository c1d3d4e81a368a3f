package org.etcdbench.report.format;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.report.format.terminal.TextGrid;
import org.etcdbench.report.format.terminal.Tint;
import org.etcdbench.report.format.terminal.Wrap;
import org.etcdbench.report.summary.DisturbAnswer;
import org.etcdbench.report.table.DisturbCells;

/** What a disturbance of a cluster came to, for a terminal: the answer, then each step. */
public final class DisturbText {
  private static final int PROSE_WIDTH = 90;
  private static final int BADGE_WIDTH = 10;

  private final DisturbAnswer answer;
  private final int width;
  private final boolean colours;

  /**
   * Of an answer.
   *
   * @param width of the terminal, in columns
   * @param colours whether it has any, and whoever looks wants them
   */
  public DisturbText(DisturbAnswer answer, int width, boolean colours) {
    this.answer = answer;
    this.width = width;
    this.colours = colours;
  }

  /**
   * Writes it.
   *
   * @throws IOException if {@code out} does
   */
  public void write(Appendable out) throws IOException {
    out.append(Tint.STRONG.of(Tint.plain(answer.title()), colours)).append("\n\n");
    Tint tint =
        switch (answer.standing()) {
          case RESULT -> Tint.GOOD;
          case PARTIAL -> Tint.DOUBT;
          case LOST, INVALID -> Tint.BAD;
        };
    String badge = tint.of(answer.standing().name(), colours);
    for (String sentence : answer.sentences()) {
      Wrap.write(badge, BADGE_WIDTH, Tint.plain(sentence), Math.min(width, PROSE_WIDTH), out);
      badge = "";
    }
    if (answer.steps().isEmpty()) {
      return;
    }
    out.append('\n');
    writeSteps(out);
    out.append('\n');
    Wrap.write("", 0, DisturbCells.LEGEND, Math.min(width, PROSE_WIDTH), out);
  }

  private void writeSteps(Appendable out) throws IOException {
    List<String> headers = DisturbCells.HEADERS.subList(2, DisturbCells.HEADERS.size());
    TextGrid grid = new TextGrid(headers.size(), Set.of(0));
    grid.addCells(indented(headers));
    for (DisturbStep step : answer.steps()) {
      String what = step.failed().map(why -> step.event() + " failed").orElse(step.what());
      String line = Tint.plain(DisturbAnswer.clock(step.atSeconds()) + "  " + what);
      grid.addText(Tint.STRONG.of(line, colours));
      step.impacts().forEach(impact -> grid.addCells(indented(DisturbCells.cells(impact))));
      DisturbCells.seen(step).forEach(seen -> grid.addText("      " + Tint.plain(seen)));
    }
    grid.write(out);
  }

  private static List<String> indented(List<String> cells) {
    List<String> indented = new ArrayList<>(cells);
    indented.set(0, "      " + cells.get(0));
    return indented;
  }
}
