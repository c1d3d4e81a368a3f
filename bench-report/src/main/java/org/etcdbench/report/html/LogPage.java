package org.etcdbench.report.html;

import java.io.IOException;
import org.etcdbench.core.result.log.LogAnalysis;
import org.etcdbench.report.internal.view.logs.LogView;
import org.etcdbench.report.internal.write.HtmlWriter;

/**
 * Writes a log analysis as a self-contained HTML page.
 *
 * @deprecated Run {@code etcd-bench logs --html}, or use {@link
 *     org.etcdbench.report.format.LogJson} for the data.
 */
@Deprecated(since = "0.1.0")
public final class LogPage {
  private LogPage() {}

  /** Writes the page, with {@code json} embedded for scripts. */
  public static void write(LogAnalysis logs, String json, Appendable out) throws IOException {
    HtmlWriter.write(LogView.page(logs), json, "etcd-bench", out);
  }
}
