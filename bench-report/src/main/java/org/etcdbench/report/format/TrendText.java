package org.etcdbench.report.format;

import java.io.IOException;
import org.etcdbench.report.internal.view.trend.TrendView;
import org.etcdbench.report.internal.write.TerminalWriter;
import org.etcdbench.report.trend.Trend;

/**
 * Writes a trend for a terminal.
 *
 * @deprecated Run {@code etcd-bench trend}, or use {@link TrendJson} for the data.
 */
@Deprecated(since = "0.1.0")
public final class TrendText {
  private final Trend trend;

  public TrendText(Trend trend) {
    this.trend = trend;
  }

  /** Writes the verdict, every change and the history of each series. */
  public void write(Appendable out) throws IOException {
    TerminalWriter.PLAIN.writeFull(TrendView.of(trend), out);
  }

  /** Writes the verdict and the tests that changed. */
  public void writeSummary(Appendable out) throws IOException {
    TerminalWriter.USUAL.writeSummary(TrendView.of(trend), out);
  }
}
