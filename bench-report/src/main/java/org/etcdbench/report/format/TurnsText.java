package org.etcdbench.report.format;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.report.gate.GateReport;
import org.etcdbench.report.gate.GateVerdict;
import org.etcdbench.report.internal.doc.Document;
import org.etcdbench.report.internal.view.gate.GateSentences;
import org.etcdbench.report.internal.view.gate.GateView;
import org.etcdbench.report.internal.write.TerminalWriter;
import org.etcdbench.report.summary.Summary;

/**
 * A variant compared with the one that it alternated with, for a terminal: the decision, then the
 * summary with both side by side.
 *
 * @param summary of a comparison of the two results
 * @param decision on the tests that are usable on both sides; empty if there are none
 * @param allUsable whether both results are complete and the decision covers all of their tests
 */
public record TurnsText(Summary summary, Optional<GateReport> decision, boolean allUsable) {

  /**
   * Writes it.
   *
   * @param width of the terminal, in columns
   * @throws IOException if {@code out} does
   */
  public void write(int width, boolean colours, Appendable out) throws IOException {
    SummaryPage head = new SummaryPage(width, colours);
    verdict().forEach(head::paragraph);
    head.blank();
    head.write(out);
    new TextSummary(summary, width, colours)
        .write(otherLines -> new TurnsTable(summary, width, colours).lines(), out);
    if (decision.isPresent()) {
      writeDetails(decision.get(), new SummaryPage(width, colours), out);
    }
  }

  private List<String> verdict() {
    if (allUsable) {
      return decision.map(TurnsText::sentences).orElse(List.of());
    }
    return decision
        .map(
            report ->
                List.of(
                    "NO DECISION: some tests could not be compared.",
                    "Other tests: " + sentences(report).get(0)))
        .orElse(List.of("NO DECISION: the results are incomplete or invalid."));
  }

  private static List<String> sentences(GateReport report) {
    if (report.blind()) {
      return List.of("INCONCLUSIVE: there are too few runs to detect a regression.");
    }

    return Stream.of(GateSentences.decision(report), GateSentences.detectable(report))
        .filter(text -> !text.isEmpty())
        .toList();
  }

  /** The gate also checks tail latency and errors, which the table does not show. */
  private void writeDetails(GateReport report, SummaryPage notes, Appendable out)
      throws IOException {
    if (report.verdict() == GateVerdict.REGRESSION) {
      out.append('\n');
      new TerminalWriter(80, false).writeSummary(Document.of("", GateView.problems(report)), out);
      GateSentences.actions(report).forEach(notes::paragraph);
    } else {
      // a suggested command replaces the advice to add runs
      if (summary.standing().command().isEmpty()) {
        GateSentences.advice(report).ifPresent(notes::paragraph);
      }
      GateSentences.notChecked(report).forEach(notes::paragraph);
    }
    notes.write(out);
  }
}
