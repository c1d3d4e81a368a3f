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
 * A result as it was read.
 *
 * @param result everything but its time series
 * @param series empty if there are none, or they were not requested
 */
record KeptResult(BenchResult result, List<SeriesEntry> series) {

  KeptResult {
    series = List.copyOf(series);
  }

  static KeptResult load(Path path, boolean withSeries) {
    BenchResult result = ResultFiles.load(path);
    try {
      return new KeptResult(result, withSeries ? ResultStore.loadSeries(path) : List.of());
    } catch (IOException e) {
      throw new UsageException(String.valueOf(e.getMessage()));
    }
  }
}
