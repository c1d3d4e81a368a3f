package org.etcdbench.report.format;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.internal.Units;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.format.terminal.Sparkline;
import org.etcdbench.report.format.terminal.TextGrid;
import org.etcdbench.report.format.terminal.Wrap;
import org.etcdbench.report.summary.TrendAnswer;
import org.etcdbench.report.summary.TrendRow;
import org.etcdbench.report.table.FigureColumn;
import org.etcdbench.report.table.TrendCells;
import org.etcdbench.report.trend.TrendChange;
import org.etcdbench.report.trend.TrendSeries;

/** What many results come to, in one screen: the verdict, then the tests that changed. */
final class TrendSummaryText {
  static final int WIDTH = 80;
  private static final int BADGE_WIDTH = 15;
  private static final int MOST_ROWS = 6;
  private static final int MOST_REMARKS = 3;
  private static final int BARS = 24;

  private final TrendAnswer answer;

  TrendSummaryText(TrendAnswer answer) {
    this.answer = answer;
  }

  void write(Appendable out) throws IOException {
    List<TrendAnswer.Remark> remarks = answer.remarks();
    for (TrendAnswer.Remark remark : remarks.subList(0, Math.min(MOST_REMARKS, remarks.size()))) {
      Wrap.write(remark.badge().word(), BADGE_WIDTH, remark.text(), WIDTH, out);
    }
    if (remarks.size() > MOST_REMARKS) {
      out.append(" ".repeat(BADGE_WIDTH));
      out.append("and " + Units.count(remarks.size() - MOST_REMARKS, "earlier change") + "\n");
    }
    List<TrendRow> changed =
        answer.rows().stream()
            .filter(TrendRow::changed)
            .sorted(Comparator.comparing(row -> !worse(row)))
            .toList();
    if (!changed.isEmpty()) {
      out.append('\n');
      grid(changed.subList(0, Math.min(MOST_ROWS, changed.size()))).write(out);
      if (changed.size() > MOST_ROWS) {
        out.append(
            "and " + Units.count(changed.size() - MOST_ROWS, "more test") + " (see --full)\n");
      }
    }
  }

  private static boolean worse(TrendRow row) {
    return row.series().stream()
        .flatMap(series -> TrendRow.change(series).stream())
        .anyMatch(change -> change.meaning() == TrendChange.Meaning.WORSE);
  }

  private static TextGrid grid(List<TrendRow> rows) {
    String members = TrendCells.membersHeading(rows);
    String latency = TrendCells.latencyHeading(rows).map(name -> name + " (ms)").orElse("");
    TextGrid grid = new TextGrid(7);
    grid.addCells(
        List.of("", members, FigureColumn.QPS.heading(), "change", latency, "change", "history"));
    String before = "";
    for (TrendRow row : rows) {
      if (!row.name().equals(before)) {
        Wrap.at(RowWords.capitalized(row.name()), WIDTH).forEach(grid::addText);
      }
      List<String> cells = new ArrayList<>();
      cells.add("");
      cells.add(row.members());
      cells.add(TrendCells.throughput(row));
      cells.add(change(row.throughput()));
      cells.add(TrendCells.latencyMs(row).map(Units::ms).orElse(""));
      cells.add(change(row.latency()));
      cells.add(Sparkline.of(TrendCells.history(row), BARS));
      grid.addCells(cells);
      before = row.name();
    }
    return grid;
  }

  private static String change(Optional<TrendSeries> series) {
    return series.flatMap(TrendRow::change).map(TrendCells::change).orElse("");
  }
}
