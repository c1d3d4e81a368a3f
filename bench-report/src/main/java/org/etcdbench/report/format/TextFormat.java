package org.etcdbench.report.format;

import java.io.IOException;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.internal.view.Views;
import org.etcdbench.report.internal.write.TerminalWriter;

/** The full report for a terminal, as printed by {@code --full}. */
final class TextFormat implements ReportFormat {

  @Override
  public String name() {
    return "text";
  }

  @Override
  public String fileName() {
    return "report.txt";
  }

  @Override
  public void write(BenchResult result, Appendable out) throws IOException {
    TerminalWriter.PLAIN.writeFull(Views.of(result), out);
  }
}
