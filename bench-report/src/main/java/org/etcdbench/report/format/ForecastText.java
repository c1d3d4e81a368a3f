package org.etcdbench.report.format;

import java.io.IOException;
import java.util.List;
import org.etcdbench.report.internal.view.forecast.ForecastView;
import org.etcdbench.report.internal.write.MarkdownWriter;
import org.etcdbench.report.internal.write.TerminalWriter;
import org.etcdbench.report.scaleout.Forecast;

/**
 * Writes a forecast for a terminal or as Markdown.
 *
 * @deprecated Run {@code etcd-bench predict}, or use {@link ForecastJson} for the data.
 */
@Deprecated(since = "0.1.0")
public record ForecastText(Forecast forecast) {
  /** Writes the forecast for a terminal that is {@code width} columns wide. */
  public void write(int width, Appendable out) throws IOException {
    new TerminalWriter(width, false).writeSummary(ForecastView.of(forecast, List.of()), out);
  }

  public void writeMarkdown(Appendable out) throws IOException {
    MarkdownWriter.write(ForecastView.of(forecast, List.of()), out);
  }
}
