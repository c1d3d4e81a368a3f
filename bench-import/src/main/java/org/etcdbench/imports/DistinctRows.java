package org.etcdbench.imports;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.ImportedRow;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.ScenarioKey;

/** Rejects rows with identical keys, which would be compared with each other. */
final class DistinctRows {
  private DistinctRows() {}

  /**
   * Checks that no two rows have the same keys.
   *
   * @throws ImportException naming both duplicates
   */
  static void check(List<ScenarioResult> rows, String advice) throws ImportException {
    Map<List<Optional<String>>, ScenarioResult> seen = new HashMap<>();
    for (ScenarioResult row : rows) {
      ScenarioResult first = seen.putIfAbsent(row.keys(), row);
      if (first != null) {
        throw new ImportException(
            source(row),
            "has the same parameters as "
                + source(first)
                + ": "
                + keys(row)
                + (isCopy(row, first)
                    ? ". The figures are equal too; remove the copy"
                    : ". Specify a parameter that distinguishes the two rows, or import them separately"
                        + advice));
      }
    }
  }

  private static boolean isCopy(ScenarioResult a, ScenarioResult b) {
    return a.importedRow()
        .map(ImportedRow::figures)
        .equals(b.importedRow().map(ImportedRow::figures));
  }

  private static String source(ScenarioResult row) {
    return row.importedRow().map(ImportedRow::source).orElse("");
  }

  private static String keys(ScenarioResult row) {
    return Stream.of(ScenarioKey.values())
        .flatMap(key -> row.key(key).stream().map(value -> key.label() + " " + value))
        .collect(Collectors.joining(", "));
  }
}
