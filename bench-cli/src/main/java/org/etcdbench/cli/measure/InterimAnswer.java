package org.etcdbench.cli.measure;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.etcdbench.cli.console.internal.DocumentPrinter;
import org.etcdbench.report.internal.view.summary.SummaryView;
import org.etcdbench.report.summary.Summary;

/** Shows a provisional summary on the terminal, which is replaced after each repetition. */
final class InterimAnswer {
  private static final String ERASE_BELOW = "\r\u001b[J";

  private final PrintWriter terminal;
  private final int width;
  private final boolean colours;
  private int lines;

  InterimAnswer(PrintWriter terminal, int width, boolean colours) {
    this.terminal = terminal;
    this.width = width;
    this.colours = colours;
  }

  void print(Summary summary) {
    StringWriter text = new StringWriter();
    DocumentPrinter.summary(width, colours).print(SummaryView.of(summary), new PrintWriter(text));
    text.append('\n');
    lines = (int) text.toString().lines().count();
    terminal.print(text);
    terminal.flush();
  }

  /** Erases the summary, unless other output has followed it. */
  void erase() {
    if (lines > 0) {
      terminal.print("\u001b[" + lines + "A" + ERASE_BELOW);
      terminal.flush();
      lines = 0;
    }
  }

  /** Prevents erasing the summary. Call before printing other output. */
  void retain() {
    lines = 0;
  }
}
