package org.etcdbench.report.summary;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.report.compare.ComparedRows;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.Differences;
import org.etcdbench.report.util.ChangeFormat;

/**
 * Answers a comparison of separate invocations in which no change is significant. That is good news
 * only if the intervals are narrow, so the answer states the largest loss and its bound.
 *
 * @param ofTests the main change of every test
 */
record UndecidedConclusion(
    Comparison comparison, Differences differences, List<HeadlineChange> ofTests) {

  /** Empty if a line of the headline is significant, or has no interval. */
  Optional<String> sentence(Headline headline) {
    List<Change> shown = headline.lines().stream().map(Headline.Line::change).toList();
    boolean measured =
        headline.changes().stream()
            .allMatch(
                one -> one.basis() == HeadlineChange.Basis.MEASURED && one.interval().isPresent());
    if (shown.isEmpty()
        || !measured
        || Stream.concat(shown.stream(), ofTests.stream().map(HeadlineChange::change))
            .anyMatch(Change::significant)) {
      return Optional.empty();
    }
    return Stream.concat(headline.changes().stream(), ofTests.stream())
        .filter(one -> one.decision() == Change.Kind.UNCLEAR)
        .max(Comparator.comparingDouble(ChangeClauses::lossFactor))
        .map(this::undecided)
        .or(() -> Optional.of("No test changed by more than 5%.").filter(any -> unchanged()));
  }

  private boolean unchanged() {
    return ofTests.stream().allMatch(one -> one.decision() == Change.Kind.SAME)
        && ComparedRows.of(comparison)
            .flatMap(row -> differences.of(row).stream())
            .map(Change::of)
            .noneMatch(Change::significant);
  }

  private String undecided(HeadlineChange change) {
    return "Undecided: "
        + ChangeClauses.side(comparison, change.base().value(), change.other().value())
        + ChangeClauses.figures(change, change.test())
        + ", which "
        + ChangeFormat.MEANING
        + ". At worst, "
        + (ChangeClauses.isLatency(change) ? "the latency" : "it")
        + " is "
        + ChangeClauses.amount(ChangeText.worstRatio(change.change(), change.metric()))
        + ".";
  }
}
