package org.etcdbench.report.format;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.etcdbench.report.format.terminal.TextGrid;
import org.etcdbench.report.format.terminal.Wrap;
import org.etcdbench.report.gate.GateReport;
import org.etcdbench.report.gate.GatedErrors;

/** The decision on a result for a terminal: the verdict in the first line, then each figure. */
public final class GateText {
  private static final String INDENT = "  ";

  private GateText() {}

  /**
   * Writes it.
   *
   * @throws IOException if {@code out} does
   */
  public static void write(GateReport report, Appendable out) throws IOException {
    writeBrief(GateCells.sentences(report), out);
    out.append('\n');
    grid(report).write(out);
    out.append('\n');
    writeNotes(GateCells.notes(report), out);
  }

  /**
   * Writes the verdict, the figures that are not fine, and what to do about them.
   *
   * @throws IOException if {@code out} does
   */
  public static void writeSummary(GateReport report, Appendable out) throws IOException {
    writeBrief(GateCells.sentences(report), out);
    GateProblems.write(report, out);
    List<String> notes = GateCells.toDo(report);
    if (!notes.isEmpty()) {
      out.append('\n');
    }
    writeBrief(notes, out);
  }

  private static void writeBrief(List<String> paragraphs, Appendable out) throws IOException {
    for (String paragraph : paragraphs) {
      Wrap.write("", 0, paragraph, GateProblems.WIDTH, out);
    }
  }

  private static void writeNotes(List<String> notes, Appendable out) throws IOException {
    for (String note : notes) {
      Wrap.writeProse(note, out);
    }
  }

  /** Every metric of every test, under the label of the test. */
  private static TextGrid grid(GateReport report) {
    List<String> headers = GateCells.HEADERS.subList(1, GateCells.HEADERS.size());
    TextGrid grid = new TextGrid(headers.size());
    GateRatios ratios = GateRatios.of(report);
    grid.addCells(indented(headers));
    for (GatedErrors errors : report.errors()) {
      List<List<String>> lines = new ArrayList<>();
      report.figures().stream()
          .filter(figure -> figure.candidate().row().equals(errors.row()))
          .map(figure -> GateCells.cells(figure, ratios))
          .forEach(lines::add);
      lines.add(GateCells.cells(errors));
      Wrap.at(errors.row().label(), Wrap.PROSE_WIDTH).forEach(grid::addText);
      lines.forEach(cells -> grid.addCells(indented(cells.subList(1, cells.size()))));
    }
    return grid;
  }

  private static List<String> indented(List<String> cells) {
    List<String> indented = new ArrayList<>(cells);
    indented.set(0, INDENT + cells.get(0));
    return indented;
  }
}
