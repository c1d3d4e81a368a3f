package org.etcdbench.report.format;

import java.io.IOException;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.internal.view.capacity.CapacityView;
import org.etcdbench.report.internal.write.MarkdownWriter;

/**
 * Writes the answers and trials of a capacity result as Markdown.
 *
 * @deprecated Use {@link ReportFormats#byName} with {@code "md"}.
 */
@Deprecated(since = "0.1.0")
public final class CapacityMarkdown {
  private CapacityMarkdown() {}

  public static void write(BenchResult result, Appendable out) throws IOException {
    MarkdownWriter.write(CapacityView.of(result), out);
  }
}
