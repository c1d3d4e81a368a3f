package org.etcdbench.cli.results;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.etcdbench.api.runner.ResultFiles;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.SeriesEntry;
import org.etcdbench.core.result.store.ResultStore;

/**
 * A result loaded from disk.
 *
 * @param series the time series; empty if absent or not requested
 */
record LoadedResult(BenchResult result, List<SeriesEntry> series) {

  LoadedResult {
    series = List.copyOf(series);
  }

  static LoadedResult load(Path path, boolean withSeries) {
    BenchResult result = ResultFiles.load(path);
    try {
      return new LoadedResult(result, withSeries ? ResultStore.loadSeries(path) : List.of());
    } catch (IOException e) {
      throw new UsageException(String.valueOf(e.getMessage()));
    }
  }
}
