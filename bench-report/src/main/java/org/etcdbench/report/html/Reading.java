package org.etcdbench.report.html;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.SeriesEntry;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.internal.view.summary.ValueLabels;
import org.etcdbench.report.summary.Mark;
import org.etcdbench.report.summary.Objective;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.summary.TestRow;
import org.etcdbench.report.table.Pair;
import org.etcdbench.report.table.Row;
import org.etcdbench.report.table.RowGroup;

/**
 * A result as the page reads it: compared by what tells most.
 *
 * @param result as it was kept
 * @param summary what it comes to
 * @param key what its rows are compared by
 * @param groups rows that differ in that key alone
 * @param series what was observed over time, by scenario
 * @param remarks what is to be said of it in words
 * @param beside the names of the files that lie beside the page; empty if nobody knows
 */
record Reading(
    BenchResult result,
    Summary summary,
    ScenarioKey key,
    List<Group> groups,
    Map<String, List<SeriesEntry>> series,
    Remarks remarks,
    Set<String> beside) {
  Reading {
    groups = List.copyOf(groups);
    series = Map.copyOf(series);
    beside = Set.copyOf(beside);
  }

  /**
   * A test: rows that differ in the compared key alone.
   *
   * @param label what they have in common, as programs read it
   * @param name the same in words, as the summary has it
   * @param rows base first
   * @param pairs each other row with the base
   */
  record Group(String label, String name, List<Row> rows, List<Pair> pairs) {
    Group {
      rows = List.copyOf(rows);
      pairs = List.copyOf(pairs);
    }
  }

  static Reading of(
      BenchResult result,
      List<SeriesEntry> series,
      Function<Comparison, Remarks> remarks,
      Set<String> beside) {
    ScenarioKey key = Comparison.mostTelling(result);
    Comparison comparison = Comparison.by(key, result);
    Summary summary = Summary.of(result, comparison, result.profile().objectives());
    List<Group> groups = new ArrayList<>();
    for (RowGroup group : RowGroup.of(comparison)) {
      // the summary has a test for each group
      String name = name(summary.tests().get(groups.size()));
      groups.add(new Group(group.label(), name, group.rows(), group.pairs()));
    }
    Map<String, List<SeriesEntry>> byScenario =
        series.stream().collect(Collectors.groupingBy(SeriesEntry::scenario));
    return new Reading(result, summary, key, groups, byScenario, remarks.apply(comparison), beside);
  }

  /** Every table and chart below the first screen uses this name, so it spells out the marks. */
  private static String name(TestRow test) {
    return test.label()
        + (test.marks().contains(Mark.THROTTLED) ? " (latency throttled)" : "")
        + (test.marks().contains(Mark.SHARED_CPUS) ? " (shared CPUs)" : "");
  }

  Stream<Row> rows() {
    return groups.stream().flatMap(group -> group.rows().stream());
  }

  Stream<Pair> pairs() {
    return groups.stream().flatMap(group -> group.pairs().stream());
  }

  /** What the user asked of the requests of a row. */
  List<Slo> slos(Row row) {
    return summary.objectives().stream()
        .filter(objective -> !objective.loadReduced())
        .map(Objective::slo)
        .filter(slo -> slo.only().filter(only -> only != row.scenario().operation()).isEmpty())
        .toList();
  }

  /** What was observed of a row over time; may be empty. */
  List<SeriesEntry> seriesOf(Row row) {
    return series.getOrDefault(row.scenario().id(), List.of());
  }

  /** What the first column of tables holds: {@code members}. */
  String keyName() {
    return key.label().replace('_', ' ');
  }

  /** A row by its test and its value of the compared key. */
  String name(Group group, Row row) {
    return group.name()
        + ": "
        + ValueLabels.value(key, row.value())
        + (row.unusable() ? " (invalid)" : "");
  }
}
