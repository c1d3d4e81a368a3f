package org.etcdbench.report.format;

import java.io.IOException;
import org.etcdbench.report.html.TrendPage;
import org.etcdbench.report.internal.view.trend.TrendView;
import org.etcdbench.report.summary.TrendAnswer;
import org.etcdbench.report.trend.Trend;

/**
 * Writes a trend as a self-contained HTML page that embeds its JSON.
 *
 * @deprecated Run {@code etcd-bench trend --html}, or use {@link TrendJson} for the data.
 */
@Deprecated(since = "0.1.0")
public final class TrendHtml {
  private TrendHtml() {}

  public static void write(Trend trend, Appendable out) throws IOException {
    StringBuilder json = new StringBuilder();
    TrendJson.write(trend, json);
    String sentence = TrendAnswer.of(trend).remarks().get(0).text();
    String basis = TrendView.basis(trend);
    TrendPage.write(trend, new TrendPage.Remarks(sentence, basis, json.toString()), out);
  }
}
