package org.etcdbench.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.store.ResultStore;

/** Saves synthetic results for commands to read. */
final class KeptResults {
  private KeptResults() {}

  /** Saves a result with the given start time and returns its directory. */
  static Path keep(Path folder, String startedAt, BenchResult result) throws IOException {
    Instant began = Instant.parse(startedAt);
    try (ResultStore store = ResultStore.create(folder, began, result.profile().name())) {
      store.finish(
          new BenchResult(
              result.schemaVersion(),
              store.id(),
              result.status(),
              began,
              began.plusSeconds(60),
              result.profile(),
              result.environment(),
              result.scenarios()));
      return store.directory();
    }
  }
}
