package org.etcdbench.report.format;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.result.log.LogAnalysis;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.format.terminal.TextGrid;
import org.etcdbench.report.format.terminal.Wrap;
import org.etcdbench.report.summary.LogAnswer;
import org.etcdbench.report.summary.LogAnswer.Diagnosis;
import org.etcdbench.report.summary.LogTables;
import org.etcdbench.report.table.PlainTable;

/** An analysis of logs for a terminal. */
public final class LogText {
  private static final int INDENT = 10;
  private static final int SUMMARY_ROWS = 3;
  private static final int SUMMARY_CAUSES = 3;

  private LogText() {}

  /**
   * Writes the diagnosis and the largest groups; with {@code full}, every cause's advice and all
   * tables.
   *
   * @throws IOException if {@code out} does
   */
  public static void write(LogAnalysis logs, boolean full, int width, Appendable out)
      throws IOException {
    LogAnswer answer = LogAnswer.of(logs);
    Wrap.write("", 0, answer.headline(), width, out);
    out.append('\n');
    List<Diagnosis> diagnoses = answer.diagnoses();
    int shown = full ? diagnoses.size() : Math.min(SUMMARY_CAUSES, diagnoses.size());
    for (int i = 0; i < shown; i++) {
      Diagnosis one = diagnoses.get(i);
      Wrap.write(
          i == 0 ? "Evidence" : "Also",
          INDENT,
          (i == 0 ? "" : RowWords.capitalized(one.title()) + ". ") + one.evidence(),
          width,
          out);
      if (i == 0 || full) {
        Wrap.write("Advice", INDENT, one.advice(), width, out);
      }
    }
    if (shown < diagnoses.size()) {
      Wrap.write(
          "Also",
          INDENT,
          Units.count(diagnoses.size() - shown, "lesser cause") + "; see --full.",
          width,
          out);
    }
    Wrap.write("Events", INDENT, answer.counts(), width, out);
    Wrap.write("Read", INDENT, String.join(" ", answer.coverage()), width, out);
    int rows = full ? Integer.MAX_VALUE : SUMMARY_ROWS;
    List<PlainTable> tables = new ArrayList<>(LogTables.rankings(logs, rows));
    if (full
        || diagnoses.isEmpty()
        || logs.otherWarnings().stream().anyMatch(LogAnalysis.Warning::error)) {
      tables.addAll(LogTables.warnings(logs, rows));
    }
    if (full) {
      tables.addAll(LogTables.details(logs));
    }
    for (PlainTable table : tables) {
      out.append('\n');
      write(table, full, width, out);
    }
  }

  /** The first heading of a summary's table names it, to save lines. */
  private static void write(PlainTable table, boolean full, int width, Appendable out)
      throws IOException {
    TextGrid grid =
        new TextGrid(
            table.headings().size(),
            IntStream.range(0, table.textColumns()).boxed().collect(Collectors.toSet()));
    List<String> headings = new ArrayList<>(table.headings());
    headings.set(0, table.title());
    grid.addCells(headings);
    int others = headings.stream().skip(1).mapToInt(heading -> heading.length() + 2).sum();
    int room = full ? Integer.MAX_VALUE : Math.max(table.title().length(), width - others - 2);
    for (List<String> row : table.rows()) {
      List<String> cells = new ArrayList<>(row);
      cells.set(0, Wrap.shorten(row.get(0), room));
      grid.addCells(cells);
    }
    grid.write(out);
  }
}
