package org.etcdbench.core.run;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.verdict.Judge;

/**
 * What has been measured so far, row by row. A result is made of it after every run, and most rows
 * are as they were, so each is judged anew only when its runs have changed.
 */
final class MeasuredRows {
  private final Judge judge;
  private final Map<Scenario, List<RunResult>> runs = new LinkedHashMap<>();
  private final Map<Scenario, List<ScenarioResult>> judged = new HashMap<>();

  /**
   * Nothing measured yet.
   *
   * @param scenarios the rows, in the order of the result
   */
  MeasuredRows(Judge judge, List<Scenario> scenarios) {
    this.judge = judge;
    for (Scenario scenario : scenarios) {
      runs.put(scenario, new ArrayList<>());
      scenario.parts().forEach(part -> runs.put(part, new ArrayList<>()));
    }
  }

  private List<RunResult> changing(Scenario scenario) {
    judged.remove(scenario);
    return runs.computeIfAbsent(scenario, row -> new ArrayList<>());
  }

  /** How many runs a row has. */
  int count(Scenario scenario) {
    return runs.getOrDefault(scenario, List.of()).size();
  }

  /** A run has been measured. */
  void add(Scenario scenario, MeasuredRun measured) {
    add(scenario, measured.run());
    List<Scenario> parts = scenario.parts();
    for (int i = 0; i < measured.parts().size(); i++) {
      add(parts.get(i), measured.parts().get(i));
    }
  }

  /** A run has been measured, of this row alone. */
  void add(Scenario scenario, RunResult run) {
    changing(scenario).add(run);
  }

  /** More is known of the run that was added last to this row. */
  void replaceLast(Scenario scenario, MeasuredRun measured) {
    replaceLast(changing(scenario), measured.run());
    List<Scenario> parts = scenario.parts();
    for (int i = 0; i < measured.parts().size(); i++) {
      replaceLast(changing(parts.get(i)), measured.parts().get(i));
    }
  }

  private static void replaceLast(List<RunResult> row, RunResult run) {
    row.set(row.size() - 1, run);
  }

  /** Adds a finding to all runs that it concerns. */
  void note(Finding finding, Predicate<RunResult> concerned) {
    runs.forEach(
        (scenario, row) -> {
          if (row.stream().anyMatch(concerned)) {
            judged.remove(scenario);
            row.replaceAll(run -> concerned.test(run) ? run.with(finding) : run);
          }
        });
  }

  /** All runs, row by row. */
  Collection<List<RunResult>> runs() {
    return runs.values();
  }

  /** The rows that have runs, with what is to be thought of them. */
  List<ScenarioResult> judged() {
    List<ScenarioResult> rows = new ArrayList<>();
    runs.forEach(
        (scenario, row) -> {
          if (!row.isEmpty() && !scenario.partOfAnother()) {
            rows.addAll(judged.computeIfAbsent(scenario, key -> withParts(judge.judge(key, row))));
          }
        });
    return rows;
  }

  private List<ScenarioResult> withParts(ScenarioResult whole) {
    return Stream.concat(
            Stream.of(whole),
            whole.scenario().parts().stream()
                .map(part -> judge.judgePart(part, runs.getOrDefault(part, List.of()), whole)))
        .toList();
  }
}
