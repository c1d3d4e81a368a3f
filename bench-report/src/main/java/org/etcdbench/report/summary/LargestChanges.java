package org.etcdbench.report.summary;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.Differences;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.internal.Texts;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;

/**
 * Adds to the headline of compared results what its key figures would hide: a larger change in
 * another test, and changes in the members' CPU time and memory.
 *
 * @param latency the latency that the summary shows
 * @param tests finds the summary's test for a group
 */
record LargestChanges(
    Comparison comparison,
    RowWords words,
    Metric latency,
    Function<Comparison.Group, TestRow> tests) {

  /** Few runs can leave even a large change without significance. */
  private static final double LARGE_FACTOR = 1.5;

  /** Members' costs are precise enough that smaller changes are often significant, but harmless. */
  private static final double MIN_COST_FACTOR = 1.05;

  private record Found(Comparison.Row row, Metric metric, Change change, String marks) {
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
    double shown =
        lines.stream()
            .mapToDouble(line -> factor(line.change()))
            .filter(Double::isFinite)
            .max()
            .orElse(1);
    largest(wholeTests().flatMap(this::speeds), shown)
        .ifPresent(found -> lines.add(line("Largest change", found)));
    // costs are expected to differ between sizes or loads
    if (comparison.key().ofScenario().isEmpty()) {
      Differences costs = Differences.ofCosts(comparison);
      for (Metric cost : List.of(Metrics.CPU, Metrics.MEMORY_RESIDENT)) {
        largest(wholeTests().flatMap(group -> costs(group, costs, cost)), MIN_COST_FACTOR)
            .ifPresent(found -> lines.add(line("Members", found)));
      }
    }
    return new Headline(headline.heading(), lines, headline.remarks());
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
    return group.rows().stream()
        .flatMap(
            row ->
                test.of(row.value()).stream()
                    .map(
                        figures ->
                            new Found(
                                row, metric, test.telling(figures), Mark.symbols(test.marks()))));
  }

  private static Stream<Found> costs(Comparison.Group group, Differences costs, Metric cost) {
    return group.rows().stream()
        .filter(
            row -> row.result().verdict().valid() && group.rows().get(0).result().verdict().valid())
        .flatMap(
            row ->
                costs.of(row, cost).stream()
                    .map(difference -> new Found(row, cost, Change.of(difference), "")));
  }

  private Headline.Line line(String label, Found found) {
    String what = Texts.join(" ", found.metric().title(), found.metric().unit().basis());
    String test = comparison.groups().size() > 1 ? "in " + words.of(found.row().result()) : "";
    return new Headline.Line(
        label,
        comparison.values().size() > 2 ? found.row().value() : "",
        Texts.join(" ", ChangeText.of(found.change(), what), test, found.marks()),
        found.change());
  }
}
