package org.etcdbench.report.summary;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.Difference;
import org.etcdbench.report.compare.Differences;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.util.ChangeFormat;
import org.etcdbench.report.util.Texts;

/**
 * Finds the worst thing that happened to clients, so that a comparison does not begin with a calm
 * test instead. The key figures can miss it, because they are one valid test of each operation.
 *
 * @param largest knows every test, including those that the headline lacks
 * @param leading the changes that the headline's opening is about, in their order
 */
record WorstOutcome(
    Comparison comparison,
    MachineEffects effects,
    Differences differences,
    LargestChanges largest,
    Headline headline,
    List<HeadlineChange> leading) {
  /** A loss is much worse than another if it is this many times as large. */
  private static final double MUCH_WORSE = 2;

  /** More lines would push the table off the screen, and it marks the other tests. */
  private static final int MAX_LINES = 2;

  /** A heavier load is expected to be slower, and to fall behind at some point. */
  private static final Set<ScenarioKey> LOADS =
      Set.of(ScenarioKey.RATE, ScenarioKey.CLIENTS, ScenarioKey.CONNS);

  private static final Comparator<Setback> BY_HARM =
      Comparator.comparing(Setback::isNew)
          .thenComparing(one -> !one.hasEnded())
          .thenComparing(Setback::trouble)
          .thenComparing(one -> !one.test().part())
          .thenComparingDouble(Setback::lossFactor);

  /** The sentences that must come first; empty if the headline already begins with the worst. */
  Optional<String> opening() {
    Optional<Setback> worst = setbacks().stream().findFirst();
    Optional<HeadlineChange> loss =
        muchWorseThan(
            worst.filter(Setback::isNew).map(Setback::lossFactor).orElseGet(this::leadingFactor));
    String text =
        Texts.join(
            " ",
            worst
                .filter(one -> one.isNew() || (loss.isEmpty() && outweighsHeadline(one)))
                .map(one -> one.sentence(comparison))
                .orElse(""),
            loss.map(this::sentence).orElse(""));
    return Optional.of(text).filter(any -> !text.isEmpty());
  }

  /** Trouble that the baseline had is less important than a loss. */
  private boolean outweighsHeadline(Setback old) {
    return old.hasEnded()
        ? headline.changes().stream().noneMatch(WorstOutcome::isStatedLoss)
        : !leadsWithLoss();
  }

  /** Whether a test had trouble, so that the comparison cannot be called undecided. */
  boolean hasSetback() {
    return !setbacks().isEmpty();
  }

  /** Returns the headline with the lines and changes that its key figures lack. */
  Headline completed() {
    List<Setback> setbacks = setbacks();
    boolean withLoad =
        comparison.groups().stream().map(largest.tests()).map(TestRow::load).distinct().count() > 1;
    Optional<HeadlineChange> loss =
        muchWorseThan(leadingFactor()).filter(one -> !headline.changes().contains(one));
    List<Headline.Line> lines = new ArrayList<>(headline.lines());
    loss.ifPresent(one -> lines.add(0, line(one)));
    // a test that recovered is good news, which comes last
    for (Setback one : Lists.reverse(setbacks.stream().limit(MAX_LINES).toList())) {
      lines.add(one.hasEnded() ? lines.size() : 0, one.line(comparison, withLoad));
    }
    List<HeadlineChange> changes = new ArrayList<>(headline.changes());
    setbacks.forEach(one -> one.comparable().ifPresent(changes::add));
    loss.ifPresent(changes::add);
    return headline.with(lines, changes);
  }

  /** The worst first. */
  private List<Setback> setbacks() {
    double leadingFactor = leadingFactor();
    List<Setback> all =
        KeyFigures.headlineGroups(comparison)
            .filter(
                group ->
                    applies() && comparison.base().equals(Optional.of(group.rows().get(0).value())))
            .flatMap(this::setbacks)
            .filter(
                one ->
                    one.trouble() != Trouble.DISTURBED
                        || (one.isNew() && one.lossFactor() >= MUCH_WORSE * leadingFactor))
            .sorted(BY_HARM.reversed())
            .toList();
    // the parts of a test repeat its trouble
    boolean ofWholes = all.stream().anyMatch(one -> !one.test().part());
    return all.stream().filter(one -> !(ofWholes && one.test().part())).toList();
  }

  private Stream<Setback> setbacks(Comparison.Group group) {
    Function<Difference, Change> decide =
        effects.showsContention(group)
            ? one -> HeadlineChanges.undecided(one.other() / one.base())
            : Change::of;
    return group.rows().stream()
        .skip(1)
        .flatMap(
            row ->
                Setback.of(
                    differences, decide, largest.tests().apply(group), group.rows().get(0), row)
                    .stream());
  }

  private boolean applies() {
    return comparison.key().ofScenario().filter(LOADS::contains).isEmpty();
  }

  /**
   * A test outside the headline needs a significant loss, because one of many is often far off by
   * chance. It does not displace a large loss, which is bad news already.
   */
  private Optional<HeadlineChange> muchWorseThan(double factor) {
    boolean calm = !leadsWithLoss() || leadingFactor() < MUCH_WORSE;
    // the headline may have a test by another metric, or as an estimate
    Set<List<Object>> shown =
        headline.changes().stream().map(WorstOutcome::test).collect(Collectors.toSet());
    return Stream.concat(
            headline.changes().stream().filter(one -> one.decision() != Change.Kind.UNKNOWN),
            largest.significant().stream().filter(one -> calm && !shown.contains(test(one))))
        .filter(
            one -> one.basis() == HeadlineChange.Basis.MEASURED && one.metric().cost().isEmpty())
        .filter(
            one -> applies() && ChangeClauses.lossFactor(one) >= MUCH_WORSE * Math.max(1, factor))
        .max(Comparator.comparingDouble(ChangeClauses::lossFactor));
  }

  private static List<Object> test(HeadlineChange change) {
    return List.of(change.scenario(), change.other().value());
  }

  private boolean leadsWithLoss() {
    return leading.stream().limit(1).anyMatch(WorstOutcome::isStatedLoss);
  }

  private static boolean isStatedLoss(HeadlineChange change) {
    return change.decision() == Change.Kind.WORSE
        || (change.decision() == Change.Kind.PRELIMINARY && ChangeClauses.lossFactor(change) > 1);
  }

  /** An opening that begins with a loss may go on to a larger one. */
  private double leadingFactor() {
    return leading.stream()
        .limit(leadsWithLoss() ? leading.size() : 1)
        .mapToDouble(ChangeClauses::lossFactor)
        .reduce(1, Math::max);
  }

  private String sentence(HeadlineChange loss) {
    TestRow test =
        comparison.groups().stream()
            .filter(
                group ->
                    group.rows().stream()
                        .anyMatch(row -> row.result().scenario().equals(loss.scenario())))
            .map(largest.tests())
            .findFirst()
            .orElseThrow();
    return RowWords.sentence(
        ChangeClauses.side(comparison, loss.base().value(), loss.other().value())
            + ChangeClauses.figures(loss, Setback.name(test))
            + RunSentences.inParentheses(Setback.conditions(test))
            + (loss.change().significant() || loss.change().beyondNoise()
                ? ""
                : ", which " + ChangeFormat.MEANING));
  }

  private Headline.Line line(HeadlineChange loss) {
    return new Headline.Line(
        loss.test(),
        comparison.values().size() > 2 ? loss.other().value() : "",
        ChangeText.of(loss.change(), loss.metric(), loss.metric().title()),
        loss.change(),
        loss.basis());
  }
}
