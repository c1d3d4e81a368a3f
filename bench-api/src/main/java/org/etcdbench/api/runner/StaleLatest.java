package org.etcdbench.api.runner;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ResultSummary;
import org.etcdbench.core.result.store.LatestLink;
import org.etcdbench.core.result.store.ResultStore;

/**
 * Detects that {@code latest} does not name the newest result. A killed run cannot move the link,
 * and neither can any run after a copy has turned it into a directory. A nightly job would then
 * check an earlier night again.
 */
final class StaleLatest {
  private StaleLatest() {}

  /** A warning if the result is the folder's {@code latest}, but its profile ran again later. */
  static Optional<String> warning(Path folder, BenchResult result) {
    Path latest = folder.resolve(LatestLink.NAME);
    if (summary(latest).filter(named -> named.id().equals(result.id())).isEmpty()) {
      return Optional.empty();
    }
    return newest(folder, result)
        .map(
            newer ->
                latest
                    + " is "
                    + result.id()
                    + ", but "
                    + newer.id()
                    + " is newer"
                    + (newer.status() == BenchResult.Status.COMPLETE ? "" : " and did not complete")
                    + (LatestLink.is(latest)
                        ? ""
                        : "; remove it, so that runs can create the link"));
  }

  private static Optional<ResultSummary> newest(Path folder, BenchResult result) {
    try (Stream<Path> all = Files.list(folder)) {
      // ids begin with the time, so older results need not be read
      return all.filter(path -> String.valueOf(path.getFileName()).compareTo(result.id()) > 0)
          .flatMap(path -> summary(path).stream())
          .filter(other -> other.kind() == result.kind())
          .filter(other -> other.profile().name().equals(result.profile().name()))
          .filter(other -> !other.startedAt().isBefore(result.endedAt()))
          .max(Comparator.comparing(ResultSummary::startedAt));
    } catch (IOException | UncheckedIOException e) {
      // the decision does not depend on this folder
      return Optional.empty();
    }
  }

  private static Optional<ResultSummary> summary(Path directory) {
    try {
      return Files.exists(directory.resolve(ResultStore.RUN_JSON))
          ? Optional.of(ResultStore.loadSummary(directory))
          : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
