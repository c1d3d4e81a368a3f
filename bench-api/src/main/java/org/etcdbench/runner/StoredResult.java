package org.etcdbench.runner;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ResultSummary;
import org.etcdbench.core.result.store.LatestLink;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.result.store.Summaries;

/** A result in a folder of results. */
record StoredResult(Path path, ResultSummary summary) {

  /** Equal for all copies of a result. The ID is not, because the library renames a copy. */
  record Measurement(Instant startedAt, Instant endedAt, String profile, Optional<Integer> side) {
    static Measurement of(BenchResult result) {
      return new Measurement(
          result.startedAt(), result.endedAt(), result.profile().name(), PairSides.index(result));
    }
  }

  /**
   * Reads the summaries of a folder's results, in the order of their names.
   *
   * @param unreadable receives the error of each result that is left out
   */
  static List<StoredResult> in(Path folder, Consumer<String> unreadable) {
    return read(directories(folder).stream(), unreadable).toList();
  }

  /** Reads each summary when it is needed. */
  static Stream<StoredResult> read(Stream<Path> directories, Consumer<String> unreadable) {
    Summaries summaries = Summaries.ofResponseTimes();
    return directories.flatMap(
        directory -> {
          try {
            return Stream.of(new StoredResult(directory, summaries.load(directory)));
          } catch (IOException e) {
            unreadable.accept(String.valueOf(e.getMessage()));
            return Stream.empty();
          }
        });
  }

  /**
   * Lists the directories that have a {@code run.json}.
   *
   * @throws RunRefusedException if the folder cannot be read
   */
  static List<Path> directories(Path folder) {
    try (Stream<Path> all = Files.list(folder)) {
      return all.filter(path -> Files.exists(path.resolve(ResultStore.RUN_JSON)))
          .filter(path -> !LatestLink.is(path))
          .sorted()
          .toList();
    } catch (IOException | UncheckedIOException e) {
      throw new RunRefusedException("--baseline: cannot list " + folder + ": " + e.getMessage());
    }
  }

  Measurement measurement() {
    return new Measurement(
        summary.startedAt(), summary.endedAt(), summary.profile().name(), PairSides.index(summary));
  }

  boolean isCopyOf(BenchResult result) {
    return measurement().equals(Measurement.of(result));
  }

  boolean isSide(int index) {
    return PairSides.index(summary).equals(Optional.of(index));
  }
}
