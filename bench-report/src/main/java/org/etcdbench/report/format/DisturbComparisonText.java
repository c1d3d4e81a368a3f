package org.etcdbench.report.format;

import java.io.IOException;
import org.etcdbench.report.internal.view.disturb.DisturbComparisonView;
import org.etcdbench.report.internal.write.TerminalWriter;
import org.etcdbench.report.summary.DisturbComparison;

/** Writes a comparison of disturb results for a terminal of a given width in columns. */
public final class DisturbComparisonText {
  private DisturbComparisonText() {}

  public static void write(DisturbComparison comparison, int width, Appendable out)
      throws IOException {
    new TerminalWriter(width, false).writeSummary(DisturbComparisonView.of(comparison), out);
  }
}
