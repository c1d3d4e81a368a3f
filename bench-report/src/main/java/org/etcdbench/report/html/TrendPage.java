package org.etcdbench.report.html;

import java.io.IOException;
import org.etcdbench.report.internal.doc.Document;
import org.etcdbench.report.internal.view.trend.TrendView;
import org.etcdbench.report.internal.write.HtmlWriter;
import org.etcdbench.report.trend.Trend;

/**
 * Writes a trend as a self-contained HTML page. Thread-safe.
 *
 * @deprecated Run {@code etcd-bench trend --html}, or use {@link
 *     org.etcdbench.report.format.TrendJson} for the data.
 */
@Deprecated(since = "0.1.0")
public final class TrendPage {
  private TrendPage() {}

  /**
   * The texts that the caller supplies.
   *
   * @param sentence the headline
   * @param basis a description of the analyzed results
   * @param json the data to embed for scripts
   */
  public record Remarks(String sentence, String basis, String json) {}

  public static void write(Trend trend, Remarks remarks, Appendable out) throws IOException {
    Document document = TrendView.of(trend, remarks.sentence(), remarks.basis());
    String title = TrendView.pageTitle(trend);
    HtmlWriter.write(document.titled(title), remarks.json(), "etcd-bench", out);
  }
}
