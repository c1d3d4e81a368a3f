package org.etcdbench.api;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.report.format.ReportFormats;

/** What a benchmark measured. */
public final class Result {
  private final BenchResult details;

  Result(BenchResult details) {
    this.details = details;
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

  /** Whether the figures of all rows may be used. */
  public boolean valid() {
    return details.valid();
  }

  /** All that {@code run.json} holds. */
  public BenchResult details() {
    return details;
  }

  /**
   * Keeps {@code run.json} and {@code report.html} in a new directory of this folder, where {@code
   * gate}, {@code trend} and the other commands read it.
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
            store.writeFile(ReportFormats.byName("html").fileName(), new Result(named).as("html"));
            store.finish(named);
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
