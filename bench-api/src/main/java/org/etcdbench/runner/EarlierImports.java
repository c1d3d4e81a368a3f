package org.etcdbench.runner;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ImportedRow;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.scenario.Target;

/**
 * Keeps stored imports usable as baselines. They may lack the target {@code all}, which an import
 * of the same command infers from its endpoints.
 */
final class EarlierImports {
  private EarlierImports() {}

  /** Returns the earlier result, with the target {@code all} where the same test now has it. */
  static BenchResult withTargetsOf(BenchResult now, BenchResult earlier) {
    if (!now.imported() || !earlier.imported()) {
      return earlier;
    }
    Map<List<Optional<String>>, ScenarioResult> counterparts = new HashMap<>();
    for (ScenarioResult row : now.scenarios()) {
      if (row.key(ScenarioKey.TARGET).equals(Optional.of(Target.ALL.label()))) {
        counterparts.put(keysWithoutTarget(row), row);
      }
    }
    // a test that both results have as it is needs no other counterpart
    now.scenarios().forEach(row -> counterparts.remove(row.keys()));
    earlier.scenarios().stream()
        .filter(row -> row.key(ScenarioKey.TARGET).equals(Optional.of(Target.ALL.label())))
        .forEach(row -> counterparts.remove(keysWithoutTarget(row)));
    return earlier.withScenarios(
        earlier.scenarios().stream()
            .map(
                row ->
                    Optional.ofNullable(counterparts.get(row.keys()))
                        .map(test -> withKeysOf(test, row))
                        .orElse(row))
            .toList());
  }

  private static List<Optional<String>> keysWithoutTarget(ScenarioResult row) {
    List<Optional<String>> keys = new ArrayList<>(row.keys());
    keys.set(List.of(ScenarioKey.values()).indexOf(ScenarioKey.TARGET), Optional.empty());
    return keys;
  }

  private static ScenarioResult withKeysOf(ScenarioResult test, ScenarioResult row) {
    ImportedRow own = row.importedRow().orElseThrow();
    return ScenarioResult.of(
        test.scenario(),
        new ImportedRow(
            own.source(),
            test.importedRow().orElseThrow().unknown(),
            own.figures(),
            own.etcdVersion(),
            own.runs()),
        row.verdict());
  }
}
