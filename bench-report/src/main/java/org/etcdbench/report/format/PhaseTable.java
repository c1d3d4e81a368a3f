package org.etcdbench.report.format;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.report.compare.RowLabels;
import org.etcdbench.report.format.terminal.TextGrid;
import org.etcdbench.report.format.terminal.Wrap;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.table.FigureColumn;
import org.etcdbench.report.table.PhaseLine;

/** The phases of all loads that have them, each over all runs. One thread writes one table. */
final class PhaseTable {
  private static final int REMARKS_WIDTH = 22;

  private record Figure(String header, Function<PhaseLine, String> cell) {}

  private final List<ScenarioResult> rows;
  private final RowLabels labels;

  PhaseTable(BenchResult result) {
    this.labels = RowLabels.of(result.scenarios(), Set.of());
    this.rows =
        result.scenarios().stream()
            .filter(row -> !row.scenario().phases().isEmpty() && row.measuredAnything())
            .toList();
  }

  /** Writes the table, or nothing where no load has phases. */
  void write(Appendable out) throws IOException {
    if (rows.isEmpty()) {
      return;
    }
    out.append("By phase, over all runs\n");
    out.append("backlog: the most requests that were due and not sent at a time; waited: requests");
    out.append(" that found\nall slots taken; a quantile is blank if fewer than ");
    out.append(Metrics.LEAST_BEYOND_QUANTILE + " successes lie beyond it\n");
    for (ScenarioResult row : rows) {
      out.append('\n').append(labels.of(row)).append('\n');
      grid(PhaseLine.of(row)).write(out);
    }
    out.append('\n');
  }

  private static TextGrid grid(List<PhaseLine> lines) {
    List<Figure> columns = columns(lines);
    TextGrid grid = new TextGrid(columns.size() + 2);
    grid.addCells(cells("phase", columns.stream().map(Figure::header).toList(), ""));
    for (PhaseLine line : lines) {
      List<String> remarks = Wrap.at(line.remarks(), REMARKS_WIDTH);
      List<String> figures = columns.stream().map(column -> column.cell().apply(line)).toList();
      grid.addCells(cells(line.label(), figures, remarks.get(0)));
      List<String> blanks = columns.stream().map(column -> "").toList();
      remarks.stream().skip(1).forEach(further -> grid.addCells(cells("", blanks, further)));
    }
    return grid;
  }

  private static List<Figure> columns(List<PhaseLine> lines) {
    List<Figure> columns = new ArrayList<>();
    for (FigureColumn column : FigureColumn.ALL) {
      columns.add(
          new Figure(column.name(), ColumnDigits.of(column, lines, PhaseLine::measured)::cell));
    }
    columns.add(new Figure("backlog", PhaseLine::backlog));
    return columns;
  }

  private static List<String> cells(String first, List<String> figures, String last) {
    List<String> cells = new ArrayList<>(List.of(first));
    cells.addAll(figures);
    cells.add(last);
    return cells;
  }
}
