package org.etcdbench.report.format;

import java.io.IOException;
import java.util.List;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.internal.view.run.ComparisonView;
import org.etcdbench.report.internal.write.TerminalWriter;

/**
 * A comparison with all that must be known to use it: whether the results are whole, where and with
 * what they were measured, what sizes cost in sentences, the tables, and the findings.
 */
public final class ComparisonText {
  private final List<BenchResult> results;

  /** Comparisons inside this result. */
  public ComparisonText(BenchResult result) {
    this(List.of(result));
  }

  /** Comparisons of these results, at least one. */
  public ComparisonText(List<BenchResult> results) {
    this.results = List.copyOf(results);
  }

  /**
   * Writes a comparison of these results, or of some of their rows.
   *
   * @throws IOException if {@code out} does
   */
  public void write(Comparison comparison, Appendable out) throws IOException {
    TerminalWriter.PLAIN.writeFull(ComparisonView.of(comparison, results), out);
  }
}
