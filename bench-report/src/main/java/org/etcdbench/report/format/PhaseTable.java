package org.etcdbench.report.format;

import com.google.common.collect.Streams;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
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
    out.append("By phase, all runs combined\n");
    out.append(
        "backlog: peak number of overdue requests not yet sent; waited: requests delayed by");
    out.append(" the in-flight\nlimit; a percentile is blank if fewer than ");
    out.append(Metrics.LEAST_BEYOND_QUANTILE + " successful requests were slower\n");
    for (ScenarioResult row : rows) {
      out.append('\n').append(labels.of(row)).append('\n');
      grid(PhaseLine.of(row)).write(out);
    }
    out.append('\n');
  }

  private static TextGrid grid(List<PhaseLine> lines) {
    List<ColumnDigits<PhaseLine>> columns =
        FigureColumn.ALL.stream().map(c -> ColumnDigits.of(c, lines, PhaseLine::measured)).toList();
    TextGrid grid = new TextGrid(columns.size() + 3);
    grid.addCells(cells("phase", FigureColumn.ALL.stream().map(FigureColumn::name), "backlog", ""));
    for (PhaseLine line : lines) {
      List<String> remarks = Wrap.at(line.remarks(), REMARKS_WIDTH);
      Stream<String> figures = columns.stream().map(column -> column.cell(line));
      grid.addCells(cells(line.label(), figures, line.backlog(), remarks.get(0)));
      for (String further : remarks.subList(1, remarks.size())) {
        grid.addCells(cells("", columns.stream().map(column -> ""), "", further));
      }
    }
    return grid;
  }

  private static List<String> cells(String phase, Stream<String> figures, String... last) {
    return Streams.concat(Stream.of(phase), figures, Stream.of(last)).toList();
  }
}
