package org.etcdbench.runner;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.store.Baselines;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.report.compare.ResumedStops;

/**
 * Makes the level of a result the baseline of the later results in a folder, for {@code gate
 * --accept} and the library.
 */
public record Acceptance(Path folder, BenchResult result) {

  /** Why a result cannot be a baseline, to follow its ID; empty if it can. */
  public static Optional<String> objection(BenchResult result) {
    return result.valid()
        ? ResumedStops.objection(result.profile())
        : Optional.of("is incomplete or invalid");
  }

  /** The result's directory in the folder; empty if it is not there. */
  public Optional<Path> directory() {
    return copy().map(StoredResult::path);
  }

  private Optional<StoredResult> copy() {
    Stream<Path> likeliestFirst =
        StoredResult.directories(folder).stream()
            .sorted(Comparator.comparing(path -> !path.toFile().getName().equals(result.id())));
    return StoredResult.read(likeliestFirst, why -> {})
        .filter(stored -> stored.isCopyOf(result))
        .findFirst();
  }

  /**
   * Stores the acceptance, and also the result if the folder lacks it.
   *
   * @return the result's directory in the folder
   * @throws RunRefusedException if the folder or the result is unsuitable
   * @throws IOException if a file cannot be written
   */
  public Path store(Consumer<String> warnings) throws IOException {
    check();
    Optional<StoredResult> copy = copy();
    Path directory =
        copy.isPresent() ? copy.get().path() : ResultFiles.keep(result, folder, warnings);
    new Baselines(folder).accept(ResultStore.loadSummary(directory).originId());
    return directory;
  }

  private void check() {
    if (!Files.isDirectory(folder) || Files.exists(folder.resolve(ResultStore.RUN_JSON))) {
      throw new RunRefusedException(
          folder
              + " is not a directory of results. A fixed baseline has nothing to accept: choose or pin other results instead");
    }
    objection(result)
        .ifPresent(
            why -> {
              throw new RunRefusedException(
                  result.id() + " " + why + ", so it cannot be a baseline");
            });
    if (result
        .profile()
        .pairSide()
        .filter(side -> Files.exists(folder.resolve(side.partner())))
        .isPresent()) {
      throw new RunRefusedException(
          result.id()
              + " is one side of a pair, whose baseline is its reference. To accept the change, use this build as the reference");
    }
    // a damaged file must be refused before the result is saved
    stored(folder);
  }

  /**
   * The origin IDs of the results that were accepted in a folder.
   *
   * @throws RunRefusedException if their file is unreadable or damaged
   */
  public static Set<String> stored(Path folder) {
    try {
      return new Baselines(folder).accepted();
    } catch (IOException e) {
      throw RunRefusedException.because(e);
    }
  }
}
