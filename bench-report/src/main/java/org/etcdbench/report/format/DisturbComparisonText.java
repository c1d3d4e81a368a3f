package org.etcdbench.report.format;

import java.io.IOException;
import org.etcdbench.report.internal.view.disturb.DisturbComparisonView;
import org.etcdbench.report.internal.write.TerminalWriter;
import org.etcdbench.report.summary.DisturbComparison;

/**
 * Writes a comparison of disturb results for a terminal of a given width in columns.
 *
 * @deprecated Use {@link DisturbJson} for the data. {@code etcd-bench disturb} prints this text
 *     when it compares variants.
 */
@Deprecated(since = "0.1.0")
public final class DisturbComparisonText {
  private DisturbComparisonText() {}

  public static void write(DisturbComparison comparison, int width, Appendable out)
      throws IOException {
    new TerminalWriter(width, false).writeSummary(DisturbComparisonView.of(comparison), out);
  }
}
