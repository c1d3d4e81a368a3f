package org.etcdbench.report.format;

import java.io.IOException;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.internal.view.Views;
import org.etcdbench.report.internal.write.MarkdownWriter;

/** The full report as Markdown, for pull requests, job summaries and wikis. */
final class MarkdownFormat implements ReportFormat {

  @Override
  public String name() {
    return "md";
  }

  @Override
  public String fileName() {
    return "report.md";
  }

  @Override
  public void write(BenchResult result, Appendable out) throws IOException {
    MarkdownWriter.write(Views.of(result), out);
  }
}
