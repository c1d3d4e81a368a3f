package org.etcdbench.report.format;

import java.io.IOException;
import org.etcdbench.report.internal.view.summary.SummaryView;
import org.etcdbench.report.internal.write.TerminalWriter;
import org.etcdbench.report.summary.Summary;

/**
 * Writes the summary of a run or comparison for a terminal.
 *
 * @deprecated Use {@link ReportFormats#byName} with {@code "summary"}.
 */
@Deprecated(since = "0.1.0")
public final class TextSummary {
  /** The width in columns to use if the terminal's width is unknown. */
  public static final int USUAL_WIDTH = TerminalWriter.USUAL_WIDTH;

  private final Summary summary;
  private final TerminalWriter writer;

  /** Creates a summary for a terminal that is {@code width} columns wide. */
  public TextSummary(Summary summary, int width, boolean colours) {
    this.summary = summary;
    this.writer = new TerminalWriter(width, colours);
  }

  public void write(Appendable out) throws IOException {
    writer.writeSummary(SummaryView.of(summary), out);
  }
}
