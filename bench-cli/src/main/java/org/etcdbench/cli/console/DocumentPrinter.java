package org.etcdbench.cli.console;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.write.TerminalWriter;

/**
 * Prints documents as text.
 *
 * @param full whether to print all sections, instead of only the first screen
 */
public record DocumentPrinter(TerminalWriter writer, boolean full) {
  /** The full report, which does not depend on the terminal because it often goes to a file. */
  public static final DocumentPrinter FULL = new DocumentPrinter(TerminalWriter.PLAIN, true);

  public static DocumentPrinter summary(int widthColumns, boolean colors) {
    return new DocumentPrinter(new TerminalWriter(widthColumns, colors), false);
  }

  /** The full report, or else a summary of this width; both without colors. */
  public static DocumentPrinter plain(boolean full, int widthColumns) {
    return full ? FULL : summary(widthColumns, false);
  }

  /** Prints a document without flushing. */
  public void print(Document document, PrintWriter out) {
    try {
      if (full) {
        writer.writeFull(document, out);
      } else {
        writer.writeSummary(document, out);
      }
    } catch (IOException e) {
      // a PrintWriter records its errors instead of throwing them
      throw new UncheckedIOException(e);
    }
  }
}
