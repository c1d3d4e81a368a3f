package org.etcdbench.report.format;

import java.io.IOException;
import org.etcdbench.core.result.log.LogAnalysis;
import org.etcdbench.report.html.LogPage;

/** An analysis of logs as one page in one file, for a browser. */
public final class LogHtml {
  private LogHtml() {}

  /**
   * Writes it.
   *
   * @throws IOException if {@code out} does
   */
  public static void write(LogAnalysis logs, Appendable out) throws IOException {
    StringBuilder json = new StringBuilder();
    LogJson.write(logs, json);
    LogPage.write(logs, json.toString(), out);
  }
}
