package org.etcdbench.report.format;

import java.io.IOException;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.internal.view.Views;
import org.etcdbench.report.internal.write.MarkdownWriter;

/**
 * {@code report.md}, for pull requests, job summaries and wikis: the answer first, then the
 * comparison by the most telling key, the bottlenecks, and the findings. Circumstances, and the
 * tables that few will ask for, are folded.
 */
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
