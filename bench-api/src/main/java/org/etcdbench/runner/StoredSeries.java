package org.etcdbench.runner;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.report.format.ReportFormat;
import org.etcdbench.report.view.detail.PageSeries;

/** A result's time series, which stays on disk while reports are written from it. */
public record StoredSeries(PageSeries series) {
  /** No series, for formats that show none. */
  public static final StoredSeries NONE = new StoredSeries(PageSeries.of(List.of()));

  /**
   * Checks and outlines the series.
   *
   * @param path a result's directory, or its {@code run.json} under any name
   */
  public static StoredSeries open(Path path) throws IOException {
    return new StoredSeries(PageSeries.scan(action -> ResultStore.readSeries(path, action)));
  }

  /**
   * Writes a result in a built-in format, with this series if the format shows it.
   *
   * @param beside the names of the existing and planned files; empty if unknown
   */
  public void write(ReportFormat format, BenchResult result, Set<String> beside, Appendable out)
      throws IOException {
    if (format instanceof PageSeries.Format page) {
      page.write(result, series, beside, out);
    } else {
      format.write(result, List.of(), beside, out);
    }
  }
}
