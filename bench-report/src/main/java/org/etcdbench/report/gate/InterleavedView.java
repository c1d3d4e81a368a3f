package org.etcdbench.report.gate;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.view.SummaryView;

/**
 * The gate's decision on two interleaved variants, followed by their summary.
 *
 * @param decision covers the tests that are usable on both sides; empty if there are none
 * @param allUsable whether both results are complete and the decision covers all of their tests
 */
public record InterleavedView(Summary summary, Optional<GateAnswer> decision, boolean allUsable) {
  /** The document has no title, so that the decision comes first. */
  public Document document() {
    List<Block> blocks = new ArrayList<>(verdict().stream().map(Block.Prose::new).toList());
    decision.map(GateView::targets).ifPresent(blocks::addAll);
    Optional<GateReport> compared = decision.map(GateAnswer::report);
    List<Block> evidence =
        new ArrayList<>(compared.map(InterleavedView::reasons).orElse(List.of()));
    evidence.addAll(SummaryView.ofVariants(summary).summary());
    blocks.add(new Block.Group(summary.title(), evidence));
    compared.map(this::details).ifPresent(blocks::addAll);
    return Document.of("", blocks);
  }

  private List<String> verdict() {
    if (decision.isEmpty()) {
      return allUsable ? List.of() : List.of("NO DECISION: the results are incomplete or invalid.");
    }
    GateAnswer answer = decision.get();
    if (!allUsable) {
      return List.of(
          "NO DECISION: some tests could not be compared.", "Other tests: " + sentence(answer));
    }
    String detectable = hasTooFewRuns(answer) ? "" : GateSentences.detectable(answer.report());
    return detectable.isEmpty() ? List.of(sentence(answer)) : List.of(sentence(answer), detectable);
  }

  private static boolean hasTooFewRuns(GateAnswer answer) {
    return answer.report().blind() && answer.outcome() != GateAnswer.Outcome.FAILED;
  }

  private String sentence(GateAnswer answer) {
    return hasTooFewRuns(answer)
        ? "INCONCLUSIVE: there are too few runs to tell whether "
            + summary.values().get(summary.values().size() - 1)
            + " is worse than "
            + summary.values().get(0)
            + "."
        : GateSentences.decision(answer);
  }

  /**
   * The gate also checks tail latency, errors and members' costs, which the summary's table lacks.
   */
  private static List<Block> reasons(GateReport report) {
    List<Block> blocks = new ArrayList<>();
    if (report.verdict() == GateVerdict.REGRESSION) {
      blocks.addAll(GateView.problems(report));
    }
    blocks.addAll(ExplanationText.summary(report, GatedRow::label));
    return blocks;
  }

  private List<Block> details(GateReport report) {
    List<Block> blocks = new ArrayList<>();
    if (report.verdict() == GateVerdict.REGRESSION) {
      GateSentences.actions(report).forEach(text -> blocks.add(new Block.Prose(text)));
    } else {
      // a suggested command replaces the advice to add runs
      if (summary.standing().command().isEmpty()) {
        GateSentences.advice(report).map(Block.Prose::new).ifPresent(blocks::add);
        blocks.add(new Block.Prose(GateSentences.moreRuns(report)));
      }
      GateSentences.notChecked(report).forEach(text -> blocks.add(new Block.Prose(text)));
    }
    return blocks;
  }
}
