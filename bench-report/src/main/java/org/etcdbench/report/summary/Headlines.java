package org.etcdbench.report.summary;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.Difference;
import org.etcdbench.report.compare.Differences;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.internal.Texts;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.stats.BenjaminiHochberg;
import org.etcdbench.report.stats.Interval;
import org.etcdbench.report.stats.Sample;
import org.etcdbench.report.summary.internal.run.Title;

/** Builds the {@link Headline} of a comparison from its key figures. */
final class Headlines {
  /** More lines would push the table off the screen. */
  private static final int MAX_LINES = 6;

  /** Allows four tests at two larger sizes, because that table has no room for changes. */
  private static final int MAX_LINES_BY_SIZE = 8;

  private final Comparison comparison;
  private final MachineEffects effects;
  private final Differences differences;
  private final List<KeyFigure> figures;
  private final Function<KeyFigure, TestRow> tests;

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
    this.differences = differences;
    this.figures = figures.stream().filter(one -> one.source().base() != null).toList();
    this.tests = tests;
  }

  /**
   * Builds the headline.
   *
   * @param more sentences to end with; empty ones are ignored
   */
  Headline headline(List<String> more) {
    if (figures.isEmpty()) {
      return Headline.NONE;
    }
    List<Headline.Line> all = figures.stream().map(this::line).toList();
    List<Headline.Line> shown =
        IntStream.range(0, all.size())
            .boxed()
            .sorted(
                Comparator.comparing((Integer i) -> !isCostOfSize(figures.get(i)))
                    .thenComparing(i -> !all.get(i).change().significant()))
            .limit(effects.comparesSizes() ? MAX_LINES_BY_SIZE : MAX_LINES)
            .sorted()
            .map(all::get)
            .toList();
    int omitted = all.size() - shown.size();
    String rest =
        omitted == 0 ? "" : "The full report has " + Units.count(omitted, "more change") + ".";
    return new Headline(
        heading(),
        shown,
        Stream.concat(Stream.of(rest), more.stream()).filter(text -> !text.isEmpty()).toList());
  }

  private boolean isCostOfSize(KeyFigure figure) {
    return effects.comparesSizes() && scenario(figure).writes();
  }

  private static Scenario scenario(KeyFigure figure) {
    return figure.source().row().result().scenario();
  }

  /** The confidence level and the test conditions, as a sentence; may be empty. */
  String certainty() {
    boolean intervals =
        figures.stream().anyMatch(one -> one.interval95().isPresent() && !showsContention(one));
    boolean allMembers =
        common(TestRow::target).equals("all") && figures.stream().anyMatch(this::hasOtherTargets);
    String text =
        Texts.join(
            "; ",
            intervals ? "95% confidence intervals" : "",
            cpus(),
            allMembers ? "load on all members" : "");
    return text.isEmpty() ? "" : RowWords.sentence(text);
  }

  private String heading() {
    String context =
        Texts.join(", ", allModeled() ? "estimate" : "", common(TestRow::load), valueSize());
    return Title.compared(comparison) + (context.isEmpty() ? "" : " (" + context + ")");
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
    if (allModeled()) {
      return "estimated from CPU time";
    }
    boolean equal = figures.stream().allMatch(one -> effects.hadShare(one.source().row()));
    return effects.comparesSizes() && equal ? "equal CPU per member" : "";
  }

  private boolean allModeled() {
    return figures.stream().allMatch(one -> one.source().modeled());
  }

  /** The value of a property that all key figures' tests share; empty if they differ. */
  private String common(Function<TestRow, String> property) {
    return Texts.common(figures.stream().map(tests).map(property));
  }

  private boolean hasOtherTargets(KeyFigure figure) {
    Scenario own = scenario(figure);
    return comparison.groups().stream()
        .map(group -> group.rows().get(0).result().scenario())
        .anyMatch(
            other ->
                other.operation() == own.operation()
                    && other.readConsistency().equals(own.readConsistency())
                    && !other.target().equals(own.target()));
  }

  private Headline.Line line(KeyFigure figure) {
    KeyFigure.Source source = figure.source();
    TestRow test = tests.apply(figure);
    // reads are on all members unless the line names another target
    boolean implied =
        common(TestRow::target).equals("all")
            || (test.target().equals("all") && !scenario(figure).writes());
    String operation =
        Texts.join(
            ", ",
            hasOtherTargets(figure) && !implied ? test.name() : test.operation(),
            common(TestRow::load).isEmpty() ? test.load() : "",
            test.details());
    boolean throughput = source.metric().equals(Metrics.QPS);
    String what = source.metric().title();
    Change change = showsContention(figure) ? Change.NONE : change(figure);
    String text =
        showsContention(figure) ? measurements(source, what) : ChangeText.of(change, what);
    boolean slowMembers =
        effects.comparesSizes()
            && MachineEffects.showsSlowMembers(source.row())
            && !Metrics.LATENCY_MEAN.withheldBy(source.row().result().verdict());
    return new Headline.Line(
        operation,
        comparison.values().size() > 2 ? source.row().value() : "",
        slowMembers && !change.significant()
            ? slowdown(source)
            : (text + " " + label(figure, test, throughput)).strip(),
        change);
  }

  /**
   * Such as {@code 17x the mean latency}. The members' sync times prove the cause, so "not
   * significant" would mislead, even if there are too few runs for a useful interval.
   */
  private static String slowdown(KeyFigure.Source source) {
    double before =
        Metrics.LATENCY_MEAN.of(Measured.of(Objects.requireNonNull(source.base()).result()));
    double after = Metrics.LATENCY_MEAN.of(Measured.of(source.row().result()));
    return Units.multiple(after / before) + " the mean latency";
  }

  private boolean showsContention(KeyFigure figure) {
    return !figure.source().modeled() && effects.showsContention(figure.source().group());
  }

  /** Such as {@code 578/s with 3, 256/s with 7}. */
  private static String measurements(KeyFigure.Source source, String what) {
    boolean throughput = source.metric().equals(Metrics.QPS);
    return Stream.of(Objects.requireNonNull(source.base()), source.row())
        .map(
            row -> {
              double value = source.metric().of(Measured.of(row.result()));
              return (throughput ? Units.number(value) + "/s" : Units.time(value / Units.NS_PER_MS))
                  + " with "
                  + row.value();
            })
        .collect(Collectors.joining(", ", throughput ? "" : what + " ", ""));
  }

  private String label(KeyFigure figure, TestRow test, boolean throughput) {
    if (figure.source().modeled()) {
      return allModeled() ? "" : "(estimate)";
    }
    // throughput tests are throttled on purpose, so their throughput needs no mark
    boolean saturates = scenario(figure).saturates();
    return Mark.symbols(
        test.marks().stream()
            .filter(mark -> mark != Mark.THROTTLED || !(throughput && saturates))
            .collect(Collectors.toSet()));
  }

  /** Measured figures use the same significance test as the tables. */
  private Change change(KeyFigure figure) {
    KeyFigure.Source source = figure.source();
    Interval interval = figure.interval95().orElse(null);
    if (interval == null) {
      return new Change(Change.Kind.PRELIMINARY, figure.estimate(), Double.NaN, Double.NaN);
    }
    boolean significant =
        source.modeled()
            ? !interval.contains(1) && adjustedP(figure) <= 1 - Sample.CONFIDENCE
            : differences.of(source.row(), source.metric()).orElseThrow().shown()
                == Difference.Shown.DIFFERENT;
    return Change.of(source.metric(), figure.estimate(), interval, significant);
  }

  /** Adjusts among the headline's figures only, as {@link Differences} does for measured ones. */
  private double adjustedP(KeyFigure figure) {
    double[] p =
        figures.stream()
            .mapToDouble(one -> one.spread().map(spread -> spread.pBeyond(1)).orElse(1.0))
            .toArray();
    return BenjaminiHochberg.adjusted(p)[figures.indexOf(figure)];
  }
}
