package org.etcdbench.report.gate;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ScenarioResult;

/**
 * Finds the row of a test in earlier results.
 *
 * @param byKeys the rows of one result
 */
record BaselineRows(Map<List<Optional<String>>, ScenarioResult> byKeys) {

  static BaselineRows of(BenchResult result) {
    return new BaselineRows(
        result.scenarios().stream()
            .collect(Collectors.toMap(ScenarioResult::keys, row -> row, (first, later) -> first)));
  }

  /** The row of the same test. */
  Optional<ScenarioResult> like(ScenarioResult test) {
    return Optional.ofNullable(byKeys.get(test.keys()));
  }

  /**
   * A test, and the IDs of the results to take its rows from.
   *
   * @param test its row in the judged result
   */
  record Wanted(ScenarioResult test, List<String> results) {}

  /** The rows of each test, in the order of the tests. Each result is read once and not kept. */
  static List<List<ScenarioResult>> read(GateBaseline baseline, List<Wanted> wanted) {
    List<List<ScenarioResult>> rows =
        wanted.stream().<List<ScenarioResult>>map(any -> new ArrayList<>()).toList();
    for (String id : wanted.stream().flatMap(one -> one.results().stream()).distinct().toList()) {
      Optional<BaselineRows> all = baseline.find(id).map(BaselineRows::of);
      for (int i = 0; i < wanted.size(); i++) {
        Wanted one = wanted.get(i);
        all.filter(any -> one.results().contains(id))
            .flatMap(of -> of.like(one.test()))
            .ifPresent(rows.get(i)::add);
      }
    }
    return rows;
  }
}
