package org.etcdbench.report.format;

import java.io.IOException;
import org.etcdbench.core.result.log.LogAnalysis;
import org.etcdbench.report.html.LogPage;

/**
 * Writes a log analysis as a self-contained HTML page that embeds its JSON.
 *
 * @deprecated Run {@code etcd-bench logs --html}, or use {@link LogJson} for the data.
 */
@Deprecated(since = "0.1.0")
public final class LogHtml {
  private LogHtml() {}

  public static void write(LogAnalysis logs, Appendable out) throws IOException {
    StringBuilder json = new StringBuilder();
    LogJson.write(logs, json);
    LogPage.write(logs, json.toString(), out);
  }
}
