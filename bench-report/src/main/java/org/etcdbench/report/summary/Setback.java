package org.etcdbench.report.summary;

import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.Difference;
import org.etcdbench.report.compare.Differences;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.util.Results;
import org.etcdbench.report.util.Texts;

/**
 * A compared test whose clients had trouble, or that no longer falls behind as its baseline did.
 *
 * @param change of its latency; empty if a side has none that can be trusted
 */
record Setback(
    TestRow test, Comparison.Row base, Comparison.Row row, Optional<HeadlineChange> change) {
  /** Marks a line as bad news, although its figures may be missing or uncertain. */
  private static final Change WORSE =
      new Change(Change.Kind.WORSE, Double.NaN, Double.NaN, Double.NaN);

  /**
   * Empty for any other test, such as one whose load generator was at fault.
   *
   * @param decide gives the change that a difference of this test stands for
   */
  static Optional<Setback> of(
      Differences differences,
      Function<Difference, Change> decide,
      TestRow test,
      Comparison.Row base,
      Comparison.Row row) {
    boolean ended =
        Trouble.of(base.result()).equals(Optional.of(Trouble.FELL_BEHIND))
            && row.result().verdict().valid()
            && row.result().measuredAnything();
    if (!ended && Trouble.of(row.result()).isEmpty()) {
      return Optional.empty();
    }
    Optional<HeadlineChange> change =
        Stream.of(Metrics.LATENCY_MEAN, Metrics.LATENCY_P50)
            .filter(any -> showsClients(base.result()) && showsClients(row.result()))
            .flatMap(metric -> differences.of(row, metric).stream())
            .filter(difference -> difference.estimate().isPresent())
            .map(one -> new MeasuredChange(base, row, one.metric(), decide.apply(one)))
            .map(one -> one.named(name(test), test.load()))
            .findFirst();
    return Optional.of(new Setback(test, base, row, change));
  }

  private static boolean showsClients(ScenarioResult side) {
    return side.verdict().valid() || Trouble.of(side).isPresent();
  }

  /** The name of a test without its load. */
  static String name(TestRow test) {
    return Texts.join(", ", test.name(), test.details());
  }

  /** The load of a test, and what this machine added to its figures. */
  static String conditions(TestRow test) {
    return Texts.join(
        ", ",
        test.load(),
        test.marks().contains(Mark.SHARED_CPUS) ? "on shared CPUs" : "",
        test.marks().contains(Mark.THROTTLED) ? "under a CPU quota" : "");
  }

  /** The trouble of the compared side, or else that of the baseline. */
  Trouble trouble() {
    return Trouble.of(troubled().result()).orElseThrow();
  }

  private Comparison.Row troubled() {
    return hasEnded() ? base : row;
  }

  /** Whether only the baseline fell behind. */
  boolean hasEnded() {
    return row.result().verdict().valid();
  }

  /** Whether the baseline had no such trouble. */
  boolean isNew() {
    return !hasEnded() && !Trouble.of(base.result()).equals(Trouble.of(row.result()));
  }

  /** The factor by which the latency rose; 1 if that is unknown. */
  double lossFactor() {
    return change.map(ChangeClauses::lossFactor).orElse(1.0);
  }

  /** The change, unless failed or missing requests distort it. */
  Optional<HeadlineChange> comparable() {
    return change.filter(
        any -> Results.hasUsableLatency(base.result()) && Results.hasUsableLatency(row.result()));
  }

  String sentence(Comparison comparison) {
    String subject =
        change
            .map(
                one ->
                    ChangeClauses.figures(one, name(test))
                        + (ChangeClauses.beginsWithTest(one) ? ", and" : ", and the test"))
            .orElseGet(() -> ChangeClauses.name(name(test), row.result().scenario()));
    return RowWords.sentence(
        ChangeClauses.side(comparison, base.value(), row.value()) + subject + " " + outcome());
  }

  private String outcome() {
    String happened = trouble().happened(troubled().result());
    String when = trouble().when(troubled().result());
    if (hasEnded()) {
      String before = when.isEmpty() ? "" : "before, " + when;
      return "no longer "
          + happened
          + RunSentences.inParentheses(Texts.join("; ", conditions(test), before));
    }
    return Texts.join(" ", happened, isNew() ? when : "on both sides")
        + RunSentences.inParentheses(conditions(test));
  }

  /**
   * The line for the headline.
   *
   * @param withLoad whether other tests have another load
   */
  Headline.Line line(Comparison comparison, boolean withLoad) {
    Optional<Change> known = comparable().map(HeadlineChange::change);
    String problem = test.of(troubled().value()).orElseThrow().problem();
    return new Headline.Line(
        withLoad ? test.label() : name(test),
        comparison.values().size() > 2 ? row.value() : "",
        Texts.join(
            "; ",
            comparable()
                .filter(one -> one.decision() != Change.Kind.UNKNOWN)
                .map(one -> ChangeText.of(one.change(), one.metric(), one.metric().title()))
                .orElse(""),
            isNew() ? problem : problem + (hasEnded() ? " before" : " on both sides")),
        isNew()
            ? known.filter(one -> one.kind() == Change.Kind.WORSE).orElse(WORSE)
            : known.orElse(Change.NONE),
        HeadlineChange.Basis.MEASURED);
  }
}
