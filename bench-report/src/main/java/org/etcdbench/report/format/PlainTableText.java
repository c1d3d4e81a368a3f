package org.etcdbench.report.format;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.etcdbench.report.format.terminal.TextGrid;
import org.etcdbench.report.format.terminal.Tint;
import org.etcdbench.report.format.terminal.Wrap;
import org.etcdbench.report.table.PlainTable;

/** Writes {@link PlainTable}s for a terminal. */
public final class PlainTableText {
  private PlainTableText() {}

  /**
   * Writes each with its title and note, and a blank line after it.
   *
   * @throws IOException if {@code out} does
   */
  public static void write(List<PlainTable> tables, Appendable out) throws IOException {
    for (PlainTable table : tables) {
      out.append(table.title()).append('\n');
      if (!table.note().isEmpty()) {
        Wrap.writeProse(table.note(), out);
      }
      out.append('\n');
      TextGrid grid =
          new TextGrid(
              table.headings().size(),
              IntStream.range(0, table.textColumns()).boxed().collect(Collectors.toSet()));
      grid.addCells(table.headings());
      table.rows().forEach(row -> grid.addCells(row.stream().map(Tint::plain).toList()));
      grid.write(out);
      out.append('\n');
    }
  }
}
