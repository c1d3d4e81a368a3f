package org.etcdbench.report.format;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.etcdbench.core.internal.Units;
import org.etcdbench.report.format.terminal.TextGrid;
import org.etcdbench.report.format.terminal.Wrap;
import org.etcdbench.report.gate.GateReport;
import org.etcdbench.report.gate.GateVerdict;
import org.etcdbench.report.gate.GatedErrors;
import org.etcdbench.report.gate.GatedFigure;

/** The table in the gate's summary: metrics that did not pass, regressions first, on one screen. */
final class GateProblems {
  static final int WIDTH = 80;

  private static final int MOST_LINES = 16;
  private static final int LEAST_VERDICT_WIDTH = 20;
  private static final int COLUMNS = 5;

  private GateProblems() {}

  /** A test and the cells of its metrics that did not pass. */
  private record Problem(String label, boolean failed, List<List<String>> metrics) {}

  /** Writes a blank line and the table, or nothing if every metric passed. */
  static void write(GateReport report, Appendable out) throws IOException {
    List<Problem> problems =
        report.errors().stream()
            .map(errors -> problem(report, errors))
            .filter(problem -> !problem.metrics().isEmpty())
            .sorted(Comparator.comparing(problem -> !problem.failed()))
            .toList();
    if (problems.isEmpty()) {
      return;
    }
    int room = verdictWidth(problems);
    TextGrid grid = new TextGrid(COLUMNS);
    grid.addCells(cells(GateCells.HEADERS, verdict(GateCells.HEADERS)));
    int lines = 0;
    int shown = 0;
    for (Problem problem : problems) {
      List<String> label = Wrap.at(problem.label(), WIDTH);
      List<List<String>> rows =
          problem.metrics().stream().flatMap(metric -> rows(metric, room).stream()).toList();
      lines += label.size() + rows.size();
      if (shown > 0 && lines > MOST_LINES) {
        break;
      }
      label.forEach(grid::addText);
      rows.forEach(grid::addCells);
      shown++;
    }
    out.append('\n');
    grid.write(out);
    if (shown < problems.size()) {
      out.append("and " + Units.count(problems.size() - shown, "more test"));
      out.append(" (see gate --full)\n");
    }
  }

  private static Problem problem(GateReport report, GatedErrors errors) {
    GateRatios ratios = GateRatios.of(report);
    List<List<String>> metrics = new ArrayList<>();
    boolean failed = errors.verdict() == GateVerdict.REGRESSION;
    for (GatedFigure figure : report.figures()) {
      if (figure.candidate().row().equals(errors.row()) && !passed(figure.verdict())) {
        metrics.add(GateCells.cells(figure, ratios));
        failed |= figure.verdict() == GateVerdict.REGRESSION;
      }
    }
    if (!passed(errors.verdict())) {
      metrics.add(GateCells.cells(errors));
    }
    return new Problem(errors.row().label(), failed, metrics);
  }

  private static boolean passed(GateVerdict verdict) {
    return verdict == GateVerdict.PASS || verdict == GateVerdict.IMPROVEMENT;
  }

  /** The width that the other columns leave for the verdict. */
  private static int verdictWidth(List<Problem> problems) {
    TextGrid grid = new TextGrid(COLUMNS);
    grid.addCells(cells(GateCells.HEADERS, ""));
    for (Problem problem : problems) {
      problem.metrics().forEach(metric -> grid.addCells(cells(metric, "")));
    }
    return Math.max(LEAST_VERDICT_WIDTH, WIDTH - grid.width());
  }

  /** A verdict that does not fit continues below, with its advice on a separate line. */
  private static List<List<String>> rows(List<String> metric, int room) {
    String verdict = verdict(metric);
    int advice = verdict.indexOf(" (");
    List<String> parts =
        verdict.length() > room && advice > 0
            ? List.of(verdict.substring(0, advice), verdict.substring(advice + 1))
            : List.of(verdict);
    List<List<String>> rows = new ArrayList<>();
    for (String part : parts) {
      for (String line : Wrap.at(part, room)) {
        rows.add(rows.isEmpty() ? cells(metric, line) : List.of("", "", "", "", line));
      }
    }
    return rows;
  }

  private static String verdict(List<String> all) {
    return all.get(all.size() - 1);
  }

  /** Metric, baseline, new value and ratio from the full table's cells, then the verdict. */
  private static List<String> cells(List<String> all, String verdict) {
    List<String> cells = new ArrayList<>(all.subList(1, COLUMNS));
    cells.set(0, "  " + cells.get(0));
    cells.add(verdict);
    return cells;
  }
}
