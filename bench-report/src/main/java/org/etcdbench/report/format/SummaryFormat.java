package org.etcdbench.report.format;

import java.io.IOException;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.internal.view.Views;
import org.etcdbench.report.internal.write.TerminalWriter;

/** The answer in one screen, without colours: {@link TextSummary}. */
final class SummaryFormat implements ReportFormat {

  @Override
  public String name() {
    return "summary";
  }

  @Override
  public String fileName() {
    return "summary.txt";
  }

  @Override
  public void write(BenchResult result, Appendable out) throws IOException {
    new TerminalWriter(TextSummary.USUAL_WIDTH, false).writeSummary(Views.of(result), out);
  }
}
