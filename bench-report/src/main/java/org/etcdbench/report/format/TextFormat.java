package org.etcdbench.report.format;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.format.jmh.JmhTable;
import org.etcdbench.report.format.terminal.Wrap;
import org.etcdbench.report.internal.doc.Document;
import org.etcdbench.report.internal.view.Views;
import org.etcdbench.report.internal.write.TerminalWriter;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.table.HostTables;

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
    Optional<Document> document = Views.of(result);
    if (document.isPresent()) {
      TerminalWriter.PLAIN.writeFull(document.get(), out);
      out.append('\n');
    }
    ComparisonText comparison = new ComparisonText(result);
    comparison.writeHead(out);
    out.append('\n');
    if (result.scenarios().stream().noneMatch(ScenarioResult::measuredAnything)) {
      out.append("Nothing was measured.\n\n");
    } else {
      JmhTable.write(result, out);
    }
    Comparison rows = Comparison.by(Comparison.mostTelling(result), result);
    for (String paragraph : MarkText.of(Summary.of(result, rows, List.of()))) {
      Wrap.writeProse(paragraph, out);
      out.append('\n');
    }
    ComparisonText.writeTables(rows, out);
    out.append('\n');
    new PhaseTable(result).write(out);
    PlainTableText.write(HostTables.of(result), out);
    new ClusterText(result).write(out);
    new MemberLogText(result).write(out);
    new FindingsText(result).write(out);
  }
}
