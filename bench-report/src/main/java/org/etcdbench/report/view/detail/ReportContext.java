package org.etcdbench.report.view.detail;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.DefaultComparison;
import org.etcdbench.report.compare.ValueLabels;
import org.etcdbench.report.summary.Figures;
import org.etcdbench.report.summary.Mark;
import org.etcdbench.report.summary.Objective;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.summary.TestRow;

/**
 * The compared rows that the sections of a report are built from.
 *
 * @param groups the tests, in the comparison's order
 */
public record ReportContext(Comparison comparison, Summary summary, List<Group> groups) {
  /**
   * The rows of one test, which differ only in the compared key.
   *
   * @param label the short name that {@code --rows} matches
   * @param name the name in words, as in the summary
   * @param rows the rows, baseline first
   * @param pairs each other row paired with the baseline
   */
  public record Group(String label, String name, List<Row> rows, List<Pair> pairs) {}

  /** Compares the rows of a result by its default key. */
  public static ReportContext of(BenchResult result) {
    Comparison comparison = DefaultComparison.of(result);
    return of(comparison, Summary.of(result, comparison, result.profile().objectives()));
  }

  public static ReportContext of(Comparison comparison, Summary summary) {
    List<Group> groups = new ArrayList<>();
    for (RowGroup group : RowGroup.of(comparison)) {
      // the summary has a test for each group
      String name = name(summary.tests().get(groups.size()));
      groups.add(new Group(group.label(), name, group.rows(), group.pairs()));
    }
    return new ReportContext(comparison, summary, groups);
  }

  /** Every table and chart below the first screen uses this name, so it spells out the marks. */
  private static String name(TestRow test) {
    boolean throttled = test.marks().contains(Mark.THROTTLED) && !test.partlyThrottled();
    return test.label()
        + (throttled ? " (latency throttled)" : "")
        + (test.marks().contains(Mark.SHARED_CPUS) ? " (shared CPUs)" : "");
  }

  /** Names a row by its test and its value of the compared key. */
  String name(Group group, Row row) {
    return group.name()
        + ": "
        + value(row)
        + (hasOwnQuota(row) ? " (throttled)" : "")
        + (row.unusable() ? " (invalid)" : "");
  }

  /** The row's value of the compared key, such as {@code 3 members}. */
  String value(Row row) {
    return ValueLabels.value(comparison.key(), row.value());
  }

  /** The summary's test for a row of this report. */
  @SuppressWarnings("ReferenceEquality") // equals() would compare all runs
  TestRow test(Row row) {
    return IntStream.range(0, groups.size())
        .filter(i -> groups.get(i).rows().stream().anyMatch(one -> one == row))
        .mapToObj(summary.tests()::get)
        .findFirst()
        .orElseThrow();
  }

  /** Whether a CPU quota slowed this row, but not all rows of its test. */
  boolean hasOwnQuota(Row row) {
    TestRow test = test(row);
    return test.partlyThrottled() && test.of(row.value()).filter(Figures::throttled).isPresent();
  }

  public Stream<Row> rows() {
    return groups.stream().flatMap(group -> group.rows().stream());
  }

  Stream<Pair> pairs() {
    return groups.stream().flatMap(group -> group.pairs().stream());
  }

  /** The user's targets that apply to a row. */
  List<Slo> slos(Row row) {
    return summary.objectives().stream()
        .filter(objective -> !objective.loadReduced())
        .map(Objective::slo)
        .filter(slo -> slo.appliesTo(row.scenario()))
        .toList();
  }

  /** The compared key of a single result's page, which always compares scenarios. */
  public ScenarioKey key() {
    return comparison.key().ofScenario().orElseThrow();
  }

  /** The compared key as a column heading. */
  String keyName() {
    return comparison.key().label().replace('_', ' ');
  }
}
