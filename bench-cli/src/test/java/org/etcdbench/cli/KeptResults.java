package org.etcdbench.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.testing.RecordBuilder;

/** Saves synthetic results for commands to read. */
final class KeptResults {
  private KeptResults() {}

  /** Saves a result with the given start time and returns its directory. */
  static Path keep(Path folder, String startedAt, BenchResult result) throws IOException {
    Instant began = Instant.parse(startedAt);
    try (ResultStore store = ResultStore.create(folder, began, result.profile().name())) {
      store.finish(
          RecordBuilder.copyOf(result)
              .with(BenchResult::id, store.id())
              .with(BenchResult::startedAt, began)
              .with(BenchResult::endedAt, began.plusSeconds(60))
              .build());
      return store.directory();
    }
  }

  /** Saves results under their own IDs, and returns the directory of the last. */
  static Path keepAll(Path folder, List<BenchResult> results) throws IOException {
    Path last = folder;
    for (BenchResult result : results) {
      String name = result.id().substring(result.id().indexOf('-') + 1);
      try (ResultStore store = ResultStore.create(folder, result.startedAt(), name)) {
        store.finish(result);
        last = store.directory();
      }
    }
    return last;
  }
}
