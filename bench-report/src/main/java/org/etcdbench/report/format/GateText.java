package org.etcdbench.report.format;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.etcdbench.report.format.terminal.TextGrid;
import org.etcdbench.report.format.terminal.Wrap;
import org.etcdbench.report.gate.GateReport;
import org.etcdbench.report.gate.GateVerdict;
import org.etcdbench.report.gate.GatedErrors;
import org.etcdbench.report.gate.GatedFigure;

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
    out.append(GateCells.headline(report)).append("\n\n");
    grid(report, verdict -> true).write(out);
    out.append('\n');
    writeNotes(GateCells.notes(report), out);
  }

  /**
   * Writes the verdict, the figures that are not fine, and what to do about them.
   *
   * @throws IOException if {@code out} does
   */
  public static void writeSummary(GateReport report, Appendable out) throws IOException {
    out.append(GateCells.headline(report)).append('\n');
    Predicate<GateVerdict> wrong =
        verdict -> verdict == GateVerdict.REGRESSION || verdict == GateVerdict.INCONCLUSIVE;
    boolean any =
        report.figures().stream().map(GatedFigure::verdict).anyMatch(wrong)
            || report.errors().stream().map(GatedErrors::verdict).anyMatch(wrong);
    if (any) {
      out.append('\n');
      grid(report, wrong).write(out);
    }
    List<String> notes = GateCells.toDo(report);
    if (!notes.isEmpty()) {
      out.append('\n');
    }
    writeNotes(notes, out);
  }

  private static void writeNotes(List<String> notes, Appendable out) throws IOException {
    for (String note : notes) {
      Wrap.writeProse(note, out);
    }
  }

  /** The label of each row stands above its figures of these verdicts, if there are any. */
  private static TextGrid grid(GateReport report, Predicate<GateVerdict> shown) {
    List<String> headers = GateCells.HEADERS.subList(1, GateCells.HEADERS.size());
    TextGrid grid = new TextGrid(headers.size());
    GateRatios ratios = GateRatios.of(report);
    grid.addCells(indented(headers));
    for (GatedErrors errors : report.errors()) {
      List<List<String>> lines = new ArrayList<>();
      report.figures().stream()
          .filter(figure -> figure.candidate().row().equals(errors.row()))
          .filter(figure -> shown.test(figure.verdict()))
          .map(figure -> GateCells.cells(figure, ratios))
          .forEach(lines::add);
      if (shown.test(errors.verdict())) {
        lines.add(GateCells.cells(errors));
      }
      if (!lines.isEmpty()) {
        Wrap.at(errors.row().label(), Wrap.PROSE_WIDTH).forEach(grid::addText);
      }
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
