package org.etcdbench.report.format;

import java.io.IOException;
import java.util.Optional;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.internal.doc.Document;
import org.etcdbench.report.internal.view.Views;
import org.etcdbench.report.internal.write.TerminalWriter;
import org.etcdbench.report.summary.Summary;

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
    Optional<Document> document = Views.of(result);
    if (document.isPresent()) {
      new TerminalWriter(TextSummary.USUAL_WIDTH, false).writeSummary(document.get(), out);
      return;
    }
    new TextSummary(Summary.of(result), TextSummary.USUAL_WIDTH, false).write(out);
  }
}
