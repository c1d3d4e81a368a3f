package org.etcdbench.report.format;

import java.io.IOException;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.internal.view.capacity.CapacityView;
import org.etcdbench.report.internal.write.TerminalWriter;

/**
 * Writes the summary of a capacity result for a terminal of a given width in columns.
 *
 * @deprecated Use {@link ReportFormats#byName} with {@code "summary"}.
 */
@Deprecated(since = "0.1.0")
public final class CapacityText {
  private final BenchResult result;
  private final TerminalWriter writer;

  public CapacityText(BenchResult result, int width, boolean colors) {
    this.result = result;
    this.writer = new TerminalWriter(width, colors);
  }

  public void write(Appendable out) throws IOException {
    writer.writeSummary(CapacityView.of(result), out);
  }
}
