package org.etcdbench.imports;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.ImportedRow;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.ScenarioKey;

/** Rejects rows with identical keys, which would be compared with each other. */
final class DistinctRows {
  static final String SEPARATELY = "Import them separately, and pass both results to compare";

  private DistinctRows() {}

  /**
   * Checks that no two rows have the same keys.
   *
   * @param advice how to distinguish rows that are not copies
   * @param words the headings of the columns that may distinguish them
   * @throws ImportException naming both duplicates
   */
  static void check(List<ScenarioResult> rows, String advice, List<UnknownWord> words)
      throws ImportException {
    // copies come first, because no title distinguishes outputs while one of them has a copy
    refuse(
        rows,
        row -> List.of(row.keys(), row.importedRow().map(ImportedRow::figures)),
        "The figures are equal too; remove the copy",
        List.of());
    refuse(rows, ScenarioResult::keys, advice, words);
  }

  /** Says how files of this format distinguish tests, and how they mark the runs of one. */
  static String advice(ImportFormat format) {
    String titles = "If they are different tests, put a title such as '## SSD' above each";
    return switch (format) {
      case BENCHMARK, CHECK_PERF ->
          titles
              + ". If they are runs of one test, put their command above them, with values in place of shell variables";
      case GO_YCSB ->
          titles
              + ". If they are runs of one test, keep the properties that go-ycsb prints above each";
      case DBTESTER -> titles;
      case MARKDOWN, CSV ->
          "Add a column Variant that says how they differ, or a column Run that numbers the runs of one test";
      case PERFDASH, RW_HEATMAPS -> SEPARATELY;
    };
  }

  private static void refuse(
      List<ScenarioResult> rows,
      Function<ScenarioResult, Object> identity,
      String advice,
      List<UnknownWord> words)
      throws ImportException {
    Map<Object, ScenarioResult> seen = new HashMap<>();
    for (ScenarioResult row : rows) {
      ScenarioResult first = seen.putIfAbsent(identity.apply(row), row);
      if (first != null) {
        throw new ImportException(
            source(row),
            "has the same parameters as " + source(first) + ": " + keys(row) + ". " + advice,
            words);
      }
    }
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
