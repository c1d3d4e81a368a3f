package org.etcdbench.report.format;

import java.io.IOException;
import org.etcdbench.report.internal.view.disturb.StorageComparisonView;
import org.etcdbench.report.internal.view.disturb.StorageView;
import org.etcdbench.report.internal.write.TerminalWriter;
import org.etcdbench.report.summary.StorageAnswer;
import org.etcdbench.report.summary.StorageComparison;

/**
 * Writes storage results for a terminal of a given width in columns.
 *
 * @deprecated Use {@link ReportFormats#byName} with {@code "summary"}. For a comparison, use {@link
 *     StorageJson}.
 */
@Deprecated(since = "0.1.0")
public final class StorageText {
  private StorageText() {}

  public static void write(StorageAnswer answer, int width, boolean colors, Appendable out)
      throws IOException {
    new TerminalWriter(width, colors).writeSummary(StorageView.of(answer), out);
  }

  public static void write(StorageComparison comparison, int width, Appendable out)
      throws IOException {
    new TerminalWriter(width, false).writeSummary(StorageComparisonView.of(comparison), out);
  }
}
