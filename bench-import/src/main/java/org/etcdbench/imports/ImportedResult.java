package org.etcdbench.imports;

import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.BenchResult.ProfileSource;
import org.etcdbench.core.result.Environment;
import org.etcdbench.core.result.ImportedRow;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.store.ResultStore;

/** Builds a result from imported files. */
public final class ImportedResult {
  private ImportedResult() {}

  /**
   * Checks that the files can be combined into one result.
   *
   * @throws ImportException if two rows have the same keys
   */
  public static void requireDistinctRows(List<ImportedFile> files) throws ImportException {
    List<String> advice =
        files.stream().map(file -> DistinctRows.advice(file.format())).distinct().toList();
    DistinctRows.check(
        files.stream().flatMap(file -> file.rows().stream()).toList(),
        advice.size() == 1 ? advice.get(0) : DistinctRows.SEPARATELY,
        files.stream().flatMap(file -> file.unknownWords().stream()).toList());
  }

  /**
   * Combines the rows of all files, in order, and redacts them. It keeps no copy of the files,
   * because no pattern finds every secret in a pasted session.
   *
   * @param at the import time, since the measurement time is unknown
   * @param toolVersion the version of etcd-bench
   * @param files at least one
   * @param settings the user's {@code name=value} defaults, as typed
   * @param given the parsed settings
   */
  public static BenchResult of(
      String id,
      Instant at,
      String toolVersion,
      List<ImportedFile> files,
      List<String> settings,
      GivenKeys given) {
    List<ScenarioResult> rows = files.stream().flatMap(file -> file.rows().stream()).toList();
    BenchResult result =
        new BenchResult(
            BenchResult.SCHEMA_VERSION,
            id,
            BenchResult.Status.COMPLETE,
            at,
            at,
            new ProfileSource(
                joined(files.stream().map(ImportedFile::name)),
                "",
                settings,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null),
            environment(toolVersion, files, rows, given),
            rows,
            null,
            null);
    return ResultStore.withoutSecrets(result);
  }

  /** Counts the valid rows that have measurements. */
  public static long usable(BenchResult result) {
    return result.scenarios().stream()
        .filter(row -> row.measuredAnything() && row.verdict().valid())
        .count();
  }

  private static Environment environment(
      String toolVersion, List<ImportedFile> files, List<ScenarioResult> rows, GivenKeys given) {
    Stream<String> ofRows =
        rows.stream().flatMap(row -> row.importedRow().map(ImportedRow::etcdVersion).stream());
    String versions =
        joined(Stream.concat(files.stream().flatMap(file -> versions(file, given)), ofRows));
    return new Environment(
        toolVersion,
        rows.stream()
            .map(row -> row.scenario().driver().label())
            .distinct()
            .collect(Collectors.joining(",")),
        "imported from " + joined(files.stream().map(file -> file.format().origin())),
        "",
        versions,
        "",
        "",
        "",
        "",
        "",
        0,
        0,
        "",
        List.of(),
        "",
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null);
  }

  private static Stream<String> versions(ImportedFile file, GivenKeys given) {
    return file.etcdVersions().isEmpty()
        ? Stream.of(given.etcdVersion()).filter(version -> !version.isEmpty())
        : file.etcdVersions().stream();
  }

  private static String joined(Stream<String> parts) {
    return parts.distinct().collect(Collectors.joining(", "));
  }
}
