package org.etcdbench.report.summary;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.report.compare.ComparedKey;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.Differences;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.compare.internal.ComparedRows;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.summary.internal.run.Title;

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
        .max(Comparator.comparingDouble(UndecidedConclusion::lossFactor))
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

  private static double lossFactor(HeadlineChange change) {
    return change.metric().better() == Metric.Better.HIGHER ? 1 / change.ratio() : change.ratio();
  }

  private String undecided(HeadlineChange change) {
    double worst = ChangeText.worstRatio(change.change(), change.metric());
    String test =
        change.scenario().custom() ? change.test() : RowWords.uncapitalized(change.test());
    String opening = "Undecided: " + side(change);
    String subject = "the " + change.metric().title() + " of " + test + " was ";
    if (change.quantity() != HeadlineChange.Quantity.LATENCY_MS
        || change.metric().equals(Metrics.QPS)) {
      return opening
          + subject
          + amount(change.ratio())
          + ", which may be noise. At worst, it is "
          + amount(worst)
          + ".";
    }
    // other tests have names that are no plural, such as those of a mix or of custom code
    boolean plural =
        change.metric().equals(Metrics.LATENCY_MEAN)
            && !change.scenario().custom()
            && change.scenario().mixed().isEmpty();
    return opening
        + (plural ? test + " took " : subject)
        + ChangeText.instead(change.other().figure(), change.base().figure())
        + ", which may be noise. At worst, the latency is "
        + amount(worst)
        + ".";
  }

  /** The title already says which of two results is meant. */
  private String side(HeadlineChange change) {
    if (comparison.key() instanceof ComparedKey.OfResult) {
      return comparison.values().size() > 2 ? "in " + change.other().value() + ", " : "";
    }
    return "with "
        + Title.named(comparison.key(), change.other().value())
        + " instead of "
        + change.base().value()
        + ", ";
  }

  private static String amount(double ratio) {
    return ratio >= ChangeText.MANY_TIMES
        ? ChangeText.times(ratio) + " as high"
        : ChangeText.percent(ratio) + (ratio < 1 ? " lower" : " higher");
  }
}
