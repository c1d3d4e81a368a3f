package org.etcdbench.core.result.store;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Explains what to name instead of a path that is not a result. */
final class ResultPaths {
  static final String WHAT_TO_NAME = "specify a result's directory or its " + ResultStore.RUN_JSON;

  private ResultPaths() {}

  /** Suggests one of the results in a directory; empty if it has none or cannot be read. */
  static Optional<String> choiceIn(Path folder) {
    List<Path> results;
    try (Stream<Path> entries = Files.list(folder)) {
      results =
          entries.filter(one -> Files.exists(one.resolve(ResultStore.RUN_JSON))).sorted().toList();
    } catch (IOException | UncheckedIOException e) {
      return Optional.empty();
    }
    // names begin with the time, so the last is the newest
    return results.stream()
        .filter(LatestLink::is)
        .findFirst()
        .or(() -> results.stream().reduce((earlier, later) -> later))
        .map(one -> "this is a directory of results; specify one of them, such as " + one);
  }
}
