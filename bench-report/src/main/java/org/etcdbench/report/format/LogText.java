package org.etcdbench.report.format;

import java.io.IOException;
import org.etcdbench.core.result.log.LogAnalysis;
import org.etcdbench.report.internal.view.logs.LogView;
import org.etcdbench.report.internal.write.TerminalWriter;

/**
 * Writes a log analysis for a terminal.
 *
 * @deprecated Run {@code etcd-bench logs}, or use {@link LogJson} for the data.
 */
@Deprecated(since = "0.1.0")
public final class LogText {
  private LogText() {}

  /** Writes the diagnosis and the largest groups, or with {@code full} all advice and tables. */
  public static void write(LogAnalysis logs, boolean full, int width, Appendable out)
      throws IOException {
    if (full) {
      TerminalWriter.PLAIN.writeFull(LogView.of(logs), out);
    } else {
      new TerminalWriter(width, false).writeSummary(LogView.of(logs), out);
    }
  }
}
