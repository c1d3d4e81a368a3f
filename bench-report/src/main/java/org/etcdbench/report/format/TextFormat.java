package org.etcdbench.report.format;

import java.io.IOException;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.internal.view.Views;
import org.etcdbench.report.internal.write.TerminalWriter;

/**
 * The full report for a terminal: all capacity trials or disturb events, the environment, JMH's
 * table of primary metrics, the comparison by the most telling key, the phases of loads that have
 * them, what runs did to their clusters, what members logged meanwhile, and the findings.
 */
final class TextFormat implements ReportFormat {

  @Override
  public String name() {
    return "text";
  }

  @Override
  public String fileName() {
    return "report.txt";
  }

  @Override
  public void write(BenchResult result, Appendable out) throws IOException {
    TerminalWriter.PLAIN.writeFull(Views.of(result), out);
  }
}
