package org.etcdbench.api;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import org.etcdbench.api.runner.GateRunner;
import org.etcdbench.api.runner.ResultFiles;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.CapacityResult;
import org.etcdbench.core.result.DisturbResult;
import org.etcdbench.core.result.WriteAudit;
import org.etcdbench.core.result.store.LatestLink;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.report.format.ReportFormats;
import org.etcdbench.report.gate.GateBaseline;

/** What a benchmark measured. */
public final class Result {
  private final BenchResult details;

  private final Optional<Path> directory;

  Result(BenchResult details, Optional<Path> directory) {
    this.details = details;
    this.directory = directory;
  }

  /** All rows: one for each test, and for each kind of a mix. */
  public List<Row> rows() {
    return details.scenarios().stream().map(row -> new Row(details, row)).toList();
  }

  /**
   * The row of an operation, or of your own code by its name.
   *
   * @throws IllegalArgumentException naming those there are, if there is none or several
   */
  public Row row(String name) {
    return row(name, Map.of());
  }

  /** The same, of one of several cluster sizes. */
  public Row row(String name, int members) {
    return row(name, Map.of("members", members));
  }

  /** The same, by keys as {@code results.csv} has them: {@code Map.of("value_size", 1024)}. */
  public Row row(String name, Map<String, ?> keys) {
    List<Row> found =
        rows().stream().filter(row -> row.name().equals(name) && row.has(keys)).toList();
    if (found.size() != 1) {
      throw new IllegalArgumentException(
          found.size()
              + " rows are '"
              + name
              + "'"
              + (keys.isEmpty() ? "" : " with " + keys)
              + "; there are: "
              + rows());
    }
    return found.get(0);
  }

  /** Whether the figures of all rows can be used, and no acknowledged write was lost. */
  public boolean valid() {
    return details.valid()
        && details
            .disturbed()
            .flatMap(DisturbResult::audited)
            .filter(audit -> !audit.clean())
            .isEmpty();
  }

  /** The directory that it was saved to or loaded from; empty if there is none. */
  public Optional<Path> directory() {
    return directory;
  }

  /**
   * The highest rate that met the targets, in requests per second; empty if none did. For several
   * tests or searches it is the lowest of them, and {@link #details} has each one.
   *
   * @throws IllegalStateException if this is not the result of {@link Bench#capacity}
   */
  public OptionalDouble capacityPerSec() {
    List<CapacityResult> searches = details.searches();
    if (searches.isEmpty()) {
      throw new IllegalStateException(details.id() + " is not a capacity search");
    }
    return searches.stream().allMatch(search -> search.holds().isPresent())
        ? searches.stream().mapToDouble(search -> search.holds().orElseThrow()).min()
        : OptionalDouble.empty();
  }

  /**
   * The acknowledged writes that are missing on the member that lacks the most.
   *
   * @throws InconclusiveException if no audit ran; only {@link Bench#disturb} and {@link
   *     Bench#observe} audit their writes
   */
  public long lostWrites() {
    WriteAudit audit =
        details
            .disturbed()
            .flatMap(DisturbResult::audited)
            .orElseThrow(
                () ->
                    new InconclusiveException(
                        "the writes of " + details.id() + " were not audited"));
    return audit.lost().values().stream().mapToLong(Long::longValue).max().orElse(0);
  }

  /**
   * Compares it with a baseline, as {@code etcd-bench gate} does.
   *
   * @param baseline a result's directory, or a folder whose last ten comparable results are used
   * @throws InconclusiveException if there is no baseline, or the results cannot be compared
   */
  public GateDecision gate(Path baseline) {
    Path folder =
        Files.exists(baseline.resolve(ResultStore.RUN_JSON))
            ? baseline.toAbsolutePath().resolveSibling("")
            : baseline;
    return GateDecision.of(
        GateRunner.DEFAULT.judge(
            details, baseline.toAbsolutePath().toString(), folder, skipped -> {}));
  }

  /**
   * Compares it with one result, such as the first of {@link Bench#compareVersions}.
   *
   * @throws InconclusiveException if the results cannot be compared
   */
  public GateDecision gate(Result baseline) {
    return GateDecision.of(GateRunner.DEFAULT.judge(details, GateBaseline.of(baseline.details)));
  }

  /** All that {@code run.json} holds. */
  public BenchResult details() {
    return details;
  }

  /**
   * Saves {@code run.json} and the reports in a new directory of this folder, where {@code gate},
   * {@code trend} and the other commands read it. {@link Bench#saveTo} also saves the time series.
   *
   * @return that directory
   * @throws BenchException if it cannot be written
   */
  public Path keep(Path folder) {
    return BenchException.unchecked(
        () -> {
          try (ResultStore store =
              ResultStore.create(folder, details.startedAt(), details.profile().name())) {
            BenchResult named =
                new BenchResult(
                    details.schemaVersion(),
                    store.id(),
                    details.status(),
                    details.startedAt(),
                    details.endedAt(),
                    details.profile(),
                    details.environment(),
                    details.scenarios(),
                    details.capacities(),
                    details.disturbance());
            List<String> errors = ResultFiles.write(named, store, new LogListener()::warning);
            LatestLink.pointTo(store.directory());
            if (!errors.isEmpty()) {
              throw new IOException(String.join(" ", errors));
            }
            return store.directory();
          }
        });
  }

  /** In a format of {@code etcd-bench report}, such as {@code md} or {@code jmh}. */
  public String as(String format) {
    return BenchException.unchecked(
        () -> {
          StringBuilder text = new StringBuilder();
          ReportFormats.byName(format).write(details, text);
          return text.toString();
        });
  }

  /** The answer and its table, as the command line prints them. */
  @Override
  public String toString() {
    return as("summary");
  }
}
