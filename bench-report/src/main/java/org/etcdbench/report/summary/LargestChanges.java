package org.etcdbench.report.summary;

import com.google.common.collect.Streams;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.Differences;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.util.Texts;

/**
 * Adds to the headline of compared results what its key figures would hide: a larger change in
 * another test, and changes in the members' CPU time and memory.
 *
 * @param latency the latency that the summary shows
 * @param tests finds the summary's test for a group
 */
record LargestChanges(
    Comparison comparison,
    MachineEffects effects,
    RowWords words,
    Metric latency,
    Function<Comparison.Group, TestRow> tests) {

  /** Few runs can leave even a large change without significance. */
  private static final double LARGE_FACTOR = 1.5;

  /** Members' costs are precise enough that smaller changes are often significant, but harmless. */
  private static final double MIN_COST_FACTOR = 1.05;

  private record Found(Comparison.Group group, Comparison.Row row, Metric metric, Change change) {
    double factor() {
      return LargestChanges.factor(change);
    }

    boolean notable() {
      return change.significant() || factor() >= LARGE_FACTOR;
    }
  }

  Headline addTo(Headline headline) {
    if (headline.isEmpty()) {
      return headline;
    }
    List<Headline.Line> lines = new ArrayList<>(headline.lines());
    List<HeadlineChange> changes = new ArrayList<>(headline.changes());
    double shown =
        lines.stream()
            .mapToDouble(line -> factor(line.change()))
            .filter(Double::isFinite)
            .max()
            .orElse(1);
    List<Found> added = new ArrayList<>();
    Stream<Comparison.Group> undistorted =
        wholeTests().filter(group -> !effects.showsContention(group));
    largest(undistorted.flatMap(this::speeds), shown).ifPresent(added::add);
    // costs are expected to differ between sizes or loads
    if (comparison.key().ofScenario().isEmpty()) {
      Differences costs = Differences.ofCosts(comparison);
      for (Metric cost : List.of(Metrics.CPU, Metrics.MEMORY_RESIDENT)) {
        largest(wholeTests().flatMap(group -> costs(group, costs, cost)), MIN_COST_FACTOR)
            .ifPresent(added::add);
      }
    }
    for (Found found : added) {
      HeadlineChange change = value(found);
      changes.add(change);
      lines.add(line(change, found));
    }
    return headline.with(lines, changes);
  }

  /** The change in the throughput of each whole test, or in its latency if its rate is fixed. */
  List<HeadlineChange> ofAllTests() {
    return wholeTests().flatMap(group -> speeds(group).skip(1)).map(this::value).toList();
  }

  /** The significant ones of {@link #ofAllTests} that no quota or shared CPU distorts. */
  List<HeadlineChange> significant() {
    return wholeTests()
        .filter(group -> effects.marks(group).isEmpty())
        .flatMap(group -> speeds(group).skip(1))
        .filter(found -> found.change().significant())
        .map(this::value)
        .toList();
  }

  private static Optional<Found> largest(Stream<Found> all, double aboveFactor) {
    return all.filter(found -> found.notable() && found.factor() > aboveFactor)
        .max(Comparator.comparingDouble(Found::factor));
  }

  /** The size of a change in either direction, at least 1; NaN if it is unknown. */
  private static double factor(Change change) {
    return Math.max(change.ratio(), 1 / change.ratio());
  }

  private Stream<Comparison.Group> wholeTests() {
    return comparison.groups().stream().filter(group -> !tests.apply(group).part());
  }

  private Stream<Found> speeds(Comparison.Group group) {
    TestRow test = tests.apply(group);
    Metric metric = test.open() ? latency : Metrics.QPS;
    return Streams.zip(
        group.rows().stream(),
        test.figures().stream(),
        (row, figures) ->
            new Found(
                group, row, metric, isValid(group, row) ? test.telling(figures) : Change.NONE));
  }

  private static boolean isValid(Comparison.Group group, Comparison.Row row) {
    return row.result().verdict().valid() && group.rows().get(0).result().verdict().valid();
  }

  private static Stream<Found> costs(Comparison.Group group, Differences costs, Metric cost) {
    return group.rows().stream()
        .filter(row -> isValid(group, row))
        .flatMap(
            row ->
                costs.of(row, cost).stream()
                    .map(difference -> new Found(group, row, cost, Change.of(difference))));
  }

  private HeadlineChange value(Found found) {
    TestRow test = tests.apply(found.group());
    return new MeasuredChange(
            found.group().rows().get(0), found.row(), found.metric(), found.change())
        .named(test.label(), test.load());
  }

  private Headline.Line line(HeadlineChange change, Found found) {
    boolean cost = change.metric().cost().isPresent();
    String what = Texts.join(" ", change.metric().title(), change.metric().unit().basis());
    String test = comparison.groups().size() > 1 ? "in " + words.of(found.row().result()) : "";
    String marks = cost ? "" : Mark.symbols(tests.apply(found.group()).marks());
    return new Headline.Line(
        cost ? "Members" : "Largest change",
        comparison.values().size() > 2 ? change.other().value() : "",
        Texts.join(
            " ",
            cost && ChangeText.omitsMetric(change.change()) ? what : "",
            ChangeText.of(change.change(), change.metric(), what),
            test,
            marks),
        change.change(),
        change.basis());
  }
}
