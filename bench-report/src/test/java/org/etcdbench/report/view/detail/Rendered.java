package org.etcdbench.report.view.detail;

import java.io.IOException;
import java.util.List;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.write.TerminalWriter;

/** Builds contexts and renders blocks for the tests of sections. */
final class Rendered {
  private Rendered() {}

  static ReportContext context(ScenarioKey key, BenchResult result) {
    Comparison comparison = Comparison.by(key, result);
    return ReportContext.of(comparison, Summary.of(comparison, List.of(result)));
  }

  static String text(List<Block> blocks) throws IOException {
    StringBuilder out = new StringBuilder();
    TerminalWriter.PLAIN.writeFull(Document.of("", blocks), out);
    return out.toString();
  }
}
