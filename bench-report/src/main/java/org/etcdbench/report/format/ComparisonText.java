package org.etcdbench.report.format;

import java.io.IOException;
import java.util.List;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.internal.view.run.ComparisonView;
import org.etcdbench.report.internal.write.TerminalWriter;

/**
 * Writes the full report of a comparison for a terminal.
 *
 * @deprecated Use {@link ReportFormats#byName} with {@code "text"}. For several results, run {@code
 *     etcd-bench compare --full}, or use {@link ComparisonJson} for the data.
 */
@Deprecated(since = "0.1.0")
public final class ComparisonText {
  private final List<BenchResult> results;

  /** Creates a writer for comparisons within one result. */
  public ComparisonText(BenchResult result) {
    this(List.of(result));
  }

  /** Creates a writer for comparisons of one or more results. */
  public ComparisonText(List<BenchResult> results) {
    this.results = List.copyOf(results);
  }

  /** Writes a comparison of the results, or of some of their rows. */
  public void write(Comparison comparison, Appendable out) throws IOException {
    TerminalWriter.PLAIN.writeFull(ComparisonView.of(comparison, results), out);
  }
}
