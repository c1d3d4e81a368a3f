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

/** A disturb result for a terminal: the answer, then the impact of each event. */
public final class DisturbText {
  private static final int STEP_INDENT = 6;
  private static final int CHANGE_INDENT = 14;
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
   * Writes the summary, with one row for each event.
   *
   * @throws IOException if {@code out} does
   */
  public void write(Appendable out) throws IOException {
    SummaryPage page = head();
    if (!answer.steps().isEmpty()) {
      page.blank();
      page.add(new DisturbTable(answer, width).lines(page.length()));
    }
    page.write(out);
  }

  /** Writes every event with the figures of each operation and the observed changes. */
  void writeFull(Appendable out) throws IOException {
    SummaryPage page = head();
    if (!answer.steps().isEmpty()) {
      page.blank();
      page.add(new DisturbTable(answer, width).allLines());
      page.blank();
      page.add(steps().lines());
      page.blank();
      page.paragraph(DisturbCells.LEGEND + ".");
    }
    page.write(out);
  }

  private SummaryPage head() {
    return head(answer.title(), answer.standing(), answer.sentences(), width, colours);
  }

  /** A page that starts with a title and an answer. */
  static SummaryPage head(
      String title,
      DisturbAnswer.Standing standing,
      List<String> sentences,
      int width,
      boolean colours) {
    SummaryPage page = new SummaryPage(width, colours);
    page.title(title);
    page.blank();
    Tint tint =
        switch (standing) {
          case RESULT -> Tint.GOOD;
          case PARTIAL, NOISY -> Tint.DOUBT;
          case LOST, INVALID -> Tint.BAD;
        };
    String badge = tint.of(standing.name(), colours);
    for (String sentence : sentences) {
      page.paragraph(badge, BADGE_WIDTH, sentence);
      badge = "";
    }
    return page;
  }

  private TextGrid steps() {
    List<String> headers = DisturbCells.HEADERS.subList(2, DisturbCells.HEADERS.size());
    TextGrid grid = new TextGrid(headers.size(), Set.of(0));
    grid.addCells(indented(headers));
    for (DisturbStep step : answer.steps()) {
      String time = DisturbAnswer.clock(step.atSeconds()) + " ";
      String what = Tint.plain(step.failed().isPresent() ? step.event() + " failed" : step.what());
      Wrap.lines(
              time,
              STEP_INDENT,
              answer.runs() == 1 ? what : what + " (run " + step.runNumber() + ")",
              width)
          .forEach(line -> grid.addText(Tint.STRONG.of(line, colours)));
      step.impacts().forEach(impact -> grid.addCells(indented(DisturbCells.cells(impact))));
      for (String change : DisturbCells.seen(step)) {
        String[] timeAndText = Tint.plain(change).split("  ", 2);
        String label = " ".repeat(STEP_INDENT) + timeAndText[0] + " ";
        Wrap.lines(label, CHANGE_INDENT, timeAndText[1], width).forEach(grid::addText);
      }
    }
    return grid;
  }

  private static List<String> indented(List<String> cells) {
    List<String> indented = new ArrayList<>(cells);
    indented.set(0, " ".repeat(STEP_INDENT) + cells.get(0));
    return indented;
  }
}
