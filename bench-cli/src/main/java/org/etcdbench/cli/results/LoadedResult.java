package org.etcdbench.cli.results;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.format.ReportFormat;
import org.etcdbench.report.scaleout.SavedForecast;
import org.etcdbench.report.view.detail.PageSeries;
import org.etcdbench.runner.PredictionStore;
import org.etcdbench.runner.ResultFiles;

/**
 * A result loaded from disk.
 *
 * @param series the time series; empty if absent or not requested
 * @param forecast leads the reports; empty for none
 */
record LoadedResult(BenchResult result, PageSeries series, Optional<SavedForecast> forecast) {

  static LoadedResult load(Path path, boolean withSeries) {
    BenchResult result = ResultFiles.load(path);
    try {
      return new LoadedResult(
          result, withSeries ? PageSeries.open(path) : PageSeries.NONE, Optional.empty());
    } catch (IOException e) {
      throw new UsageException(String.valueOf(e.getMessage()));
    }
  }

  /** Writes the result with its forecast and series, as far as the format shows them. */
  void write(ReportFormat format, Set<String> beside, Appendable out) throws IOException {
    PredictionStore.leading(format, forecast).write(result, series, beside, out);
  }
}
