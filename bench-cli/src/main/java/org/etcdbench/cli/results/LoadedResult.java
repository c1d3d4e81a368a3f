package org.etcdbench.cli.results;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.etcdbench.api.runner.ResultFiles;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.SeriesEntry;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.report.internal.scaleout.SavedForecast;

/**
 * A result loaded from disk.
 *
 * @param series the time series; empty if absent or not requested
 * @param forecast leads the reports; empty for none
 */
record LoadedResult(
    BenchResult result, List<SeriesEntry> series, Optional<SavedForecast> forecast) {

  LoadedResult {
    series = List.copyOf(series);
  }

  static LoadedResult load(Path path, boolean withSeries) {
    BenchResult result = ResultFiles.load(path);
    try {
      return new LoadedResult(
          result, withSeries ? ResultStore.loadSeries(path) : List.of(), Optional.empty());
    } catch (IOException e) {
      throw new UsageException(String.valueOf(e.getMessage()));
    }
  }
}
