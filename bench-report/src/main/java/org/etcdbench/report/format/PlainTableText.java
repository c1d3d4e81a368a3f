package org.etcdbench.report.format;

import java.io.IOException;
import java.util.List;
import org.etcdbench.report.internal.doc.Document;
import org.etcdbench.report.internal.doc.Table;
import org.etcdbench.report.internal.write.TerminalWriter;
import org.etcdbench.report.table.PlainTable;

/**
 * Writes {@link PlainTable}s for a terminal.
 *
 * @deprecated Print {@link PlainTable#headings} and {@link PlainTable#rows} in your own layout, or
 *     write whole reports with {@link ReportFormats}.
 */
@Deprecated(since = "0.1.0")
public final class PlainTableText {
  private PlainTableText() {}

  /** Writes each table with its title and note, followed by a blank line. */
  public static void write(List<PlainTable> tables, Appendable out) throws IOException {
    for (PlainTable table : tables) {
      TerminalWriter.PLAIN.writeFull(Document.of("", List.of(Table.of(table))), out);
      out.append('\n');
    }
  }
}
