package org.etcdbench.report.format;

import java.io.IOException;
import org.etcdbench.report.internal.view.disturb.DisturbView;
import org.etcdbench.report.internal.write.TerminalWriter;
import org.etcdbench.report.summary.DisturbAnswer;

/**
 * Writes the summary of a disturb result for a terminal of a given width in columns.
 *
 * @deprecated Use {@link ReportFormats#byName} with {@code "summary"}.
 */
@Deprecated(since = "0.1.0")
public final class DisturbText {
  private final DisturbAnswer answer;
  private final TerminalWriter writer;

  public DisturbText(DisturbAnswer answer, int width, boolean colors) {
    this.answer = answer;
    this.writer = new TerminalWriter(width, colors);
  }

  public void write(Appendable out) throws IOException {
    writer.writeSummary(DisturbView.of(answer, false), out);
  }
}
