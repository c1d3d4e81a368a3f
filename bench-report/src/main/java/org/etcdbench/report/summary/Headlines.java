package org.etcdbench.report.summary;

import com.google.common.base.Suppliers;
import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.ComparedRows;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.Differences;
import org.etcdbench.report.compare.InvocationSpread;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.util.Texts;

/** Builds the {@link Headline} of a comparison from its key figures. */
final class Headlines {
  /** More lines would push the table off the screen. */
  private static final int MAX_LINES = 6;

  /** Allows four tests at two larger sizes, because that table has no room for changes. */
  private static final int MAX_LINES_BY_SIZE = 8;

  private final Comparison comparison;
  private final MachineEffects effects;
  private final HeadlineChanges values;
  private final List<KeyFigure> figures;
  private final Function<KeyFigure, TestRow> tests;

  /** The load and the target that the tests of all key figures share; empty if they differ. */
  private final String commonLoad;

  private final String commonTarget;

  /** The targets of the tests, by their kind of requests. */
  private final SetMultimap<List<Object>, Target> targets = HashMultimap.create();

  private final Supplier<SizeConclusion> sizes = Suppliers.memoize(this::ofSizes);

  /**
   * Uses only the key figures that are ratios.
   *
   * @param tests finds the summary's test for a figure
   */
  Headlines(
      Comparison comparison,
      MachineEffects effects,
      Differences differences,
      List<KeyFigure> figures,
      Function<KeyFigure, TestRow> tests) {
    this.comparison = comparison;
    this.effects = effects;
    this.figures = figures.stream().filter(one -> one.source().base() != null).toList();
    this.values = new HeadlineChanges(effects, differences, this.figures);
    this.tests = tests;
    this.commonLoad = Texts.common(this.figures.stream().map(tests).map(TestRow::load));
    this.commonTarget = Texts.common(this.figures.stream().map(tests).map(TestRow::target));
    for (Comparison.Group group : comparison.groups()) {
      Scenario test = group.rows().get(0).result().scenario();
      targets.put(kind(test), test.target());
    }
  }

  /** The heading and the lines. Tests that are all invalid on one side give no lines. */
  Headline headline() {
    if (figures.isEmpty()) {
      String heading = comparison.values().size() > 1 ? Title.compared(comparison) : "";
      return new Headline(heading, List.of(), List.of(), List.of(), "", List.of());
    }
    List<HeadlineChange> changes = figures.stream().map(this::value).toList();
    List<Headline.Line> all =
        IntStream.range(0, figures.size())
            .mapToObj(i -> line(figures.get(i), changes.get(i)))
            .toList();
    // no other part of a report has the estimates, so none is omitted
    long estimates = figures.stream().filter(one -> one.source().modeled()).count();
    List<Headline.Line> shown =
        IntStream.range(0, all.size())
            .boxed()
            .sorted(
                Comparator.comparing((Integer i) -> !figures.get(i).source().modeled())
                    .thenComparing(i -> !isCostOfSize(figures.get(i)))
                    .thenComparing(i -> !all.get(i).change().significant()))
            .limit(estimates + (effects.comparesSizes() ? MAX_LINES_BY_SIZE : MAX_LINES))
            .sorted()
            .map(all::get)
            .toList();
    int omitted = all.size() - shown.size();
    List<String> remarks =
        omitted == 0
            ? List.of()
            : List.of("The full report has " + Units.count(omitted, "more change") + ".");
    return new Headline(heading(), shown, remarks, changes, "", List.of());
  }

  /** Says when the lines hold for a real cluster. */
  List<String> conditions() {
    return figures.isEmpty()
        ? List.of()
        : new SizeConditions(comparison, effects, figures).sentences();
  }

  /** Empty if a size has no usable figure for its writes, because the rest would flatter it. */
  Optional<String> sizeConclusion() {
    Set<String> sizesWithCost =
        figures.stream()
            .filter(this::isCostOfSize)
            .map(one -> one.source().row().value())
            .collect(Collectors.toSet());
    boolean lacksWrites =
        ComparedRows.of(comparison).anyMatch(row -> row.result().scenario().writes())
            && sizesWithCost.size() < comparison.values().size() - 1;
    return effects.comparesSizes() && !lacksWrites && !figures.isEmpty()
        ? sizes.get().sentence()
        : Optional.empty();
  }

  private SizeConclusion ofSizes() {
    List<HeadlineChange> changes = new ArrayList<>();
    List<HeadlineChange> holdingElsewhere = new ArrayList<>();
    for (KeyFigure figure : figures) {
      HeadlineChange change = valueForSentence(figure);
      changes.add(change);
      if (change.metric().equals(Metrics.QPS) && effects.holdsElsewhere(figure.source())) {
        holdingElsewhere.add(change);
      }
    }
    return new SizeConclusion(changes, holdingElsewhere, setting());
  }

  /** The changes with which a headline of these figures begins. */
  List<HeadlineChange> leading(Headline headline) {
    return sizeConclusion().isEmpty()
        ? headline.changes().stream().limit(1).toList()
        : sizes.get().mainChanges();
  }

  /** Whether the runs are too few to tell a size from the baseline. */
  boolean needsMoreRuns() {
    return effects.comparesSizes() && !sizes.get().undecided().isEmpty();
  }

  /** The voting members at each size; empty unless sizes are compared. */
  Optional<List<String>> voters() {
    List<ScenarioResult> rows = ComparedRows.of(comparison).map(Comparison.Row::result).toList();
    return effects.comparesSizes()
        ? Optional.of(FaultTolerance.voters(comparison.values(), rows))
        : Optional.empty();
  }

  private boolean isCostOfSize(KeyFigure figure) {
    return effects.comparesSizes() && scenario(figure).writes();
  }

  private static Scenario scenario(KeyFigure figure) {
    return figure.source().row().result().scenario();
  }

  /** The confidence level of measured changes and their conditions, as a sentence; may be empty. */
  String certainty(Headline headline) {
    boolean intervals =
        headline.changes().stream()
            .anyMatch(
                one -> one.basis() == HeadlineChange.Basis.MEASURED && one.interval().isPresent());
    boolean allMembers =
        commonTarget.equals("all") && figures.stream().anyMatch(this::hasOtherTargets);
    String text =
        Texts.join(
            "; ",
            intervals ? "95% confidence intervals" + allowance() : "",
            cpus(),
            allMembers ? "load on all members" : "");
    return text.isEmpty() ? "" : RowWords.sentence(text);
  }

  private String allowance() {
    return InvocationSpread.allowance(comparison).map(", which "::concat).orElse("");
  }

  private String heading() {
    String context = Texts.join(", ", allModeled() ? "estimate" : "", setting());
    return Title.compared(comparison) + (context.isEmpty() ? "" : " (" + context + ")");
  }

  private String setting() {
    return Texts.join(", ", commonLoad, valueSize());
  }

  /** Value size affects the cost of more members, because the leader sends each value to all. */
  private String valueSize() {
    List<String> sizes =
        figures.stream()
            .filter(this::isCostOfSize)
            .map(one -> one.source().row().result())
            .map(
                row ->
                    row.scenario().mixed().isPresent()
                        ? ""
                        : row.key(ScenarioKey.VALUE_SIZE).orElse(""))
            .distinct()
            .toList();
    return sizes.size() == 1 && !sizes.get(0).isEmpty() ? sizes.get(0) + "-byte values" : "";
  }

  private String cpus() {
    boolean equal =
        figures.stream()
            .allMatch(one -> !one.source().modeled() && effects.hadShare(one.source().row()));
    return effects.comparesSizes() && equal && !figures.isEmpty() ? "equal CPU per member" : "";
  }

  private boolean allModeled() {
    return figures.stream().allMatch(one -> one.source().modeled());
  }

  private static List<Object> kind(Scenario test) {
    return List.of(test.operation(), test.readConsistency());
  }

  private boolean hasOtherTargets(KeyFigure figure) {
    Scenario own = scenario(figure);
    return targets.get(kind(own)).stream().anyMatch(other -> !other.equals(own.target()));
  }

  private HeadlineChange value(KeyFigure figure) {
    TestRow test = tests.apply(figure);
    String load = commonLoad.isEmpty() ? test.load() : "";
    return values.of(figure, Texts.join(", ", requests(figure), load, test.details()), test.load());
  }

  /** A sentence omits the load, but names the leader even if no test has another target. */
  private HeadlineChange valueForSentence(KeyFigure figure) {
    TestRow test = tests.apply(figure);
    String requests =
        scenario(figure).target().equals(Target.LEADER) ? test.name() : requests(figure);
    return values.of(figure, requests + RunSentences.inParentheses(test.details()), test.load());
  }

  private String requests(KeyFigure figure) {
    TestRow test = tests.apply(figure);
    // reads are on all members unless the line names another target
    boolean implied =
        commonTarget.equals("all") || (test.target().equals("all") && !scenario(figure).writes());
    return hasOtherTargets(figure) && !implied ? test.name() : test.operation();
  }

  private Headline.Line line(KeyFigure figure, HeadlineChange value) {
    return new Headline.Line(
        value.test(),
        comparison.values().size() > 2 ? value.other().value() : "",
        text(figure, value),
        value.decision() == Change.Kind.UNKNOWN ? Change.NONE : value.change(),
        value.basis());
  }

  private String text(KeyFigure figure, HeadlineChange value) {
    if (values.showsSlowMembers(figure) && !value.change().significant()) {
      // the members' sync times prove the cause, so "may be noise" would mislead
      return Units.multiple(value.ratio()) + " the " + value.metric().title();
    }
    String change =
        value.decision() == Change.Kind.UNKNOWN
            ? measurements(value)
            : ChangeText.of(value.change(), value.metric(), value.metric().title());
    return Texts.join(" ", change, label(figure, value.metric().equals(Metrics.QPS)));
  }

  /** Such as {@code 578/s with 3, 256/s with 7}. */
  private static String measurements(HeadlineChange value) {
    boolean throughput = value.metric().equals(Metrics.QPS);
    return Stream.of(value.base(), value.other())
        .map(
            side ->
                (throughput ? Units.number(side.figure()) + "/s" : Units.time(side.figure()))
                    + " with "
                    + side.value())
        .collect(Collectors.joining(", ", throughput ? "" : value.metric().title() + " ", ""));
  }

  private String label(KeyFigure figure, boolean throughput) {
    if (figure.source().modeled()) {
      return allModeled() ? "" : "(estimate)";
    }
    // throughput tests are throttled on purpose, so their throughput needs no mark
    boolean saturates =
        scenario(figure).saturates()
            && Stream.ofNullable(figure.source().base())
                .allMatch(base -> base.result().scenario().saturates());
    return Mark.symbols(
        effects.marks(figure.source()).stream()
            .filter(mark -> mark != Mark.THROTTLED || !(throughput && saturates))
            .collect(Collectors.toSet()));
  }
}
