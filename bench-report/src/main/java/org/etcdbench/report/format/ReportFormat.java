package org.etcdbench.report.format;

import java.io.IOException;
import java.util.Set;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.scaleout.SavedForecast;
import org.etcdbench.report.view.detail.PageSeries;

/** An output format for results. Implementations are stateless and thread-safe. */
public interface ReportFormat {

  /** The name used on the command line. */
  String name();

  /** The file name in a result directory. */
  String fileName();

  /** Writes a result, which may be partial or have no scenarios. */
  void write(BenchResult result, Appendable out) throws IOException;

  /** Returns this format with a custom title. Formats without a title ignore it. */
  default ReportFormat titled(String title) {
    return this;
  }

  /**
   * Returns this format with a forecast and its targets before the result. Formats for programs
   * ignore them.
   */
  default ReportFormat leadingWith(SavedForecast first) {
    return this;
  }

  /** Whether this format shows time series. If not, callers need not load them. */
  default boolean showsSeries() {
    return false;
  }

  /**
   * Writes a result with its time series, and with links to the other files in its directory, if
   * this format shows them.
   *
   * @param beside the names of the existing and planned files; empty if unknown
   */
  default void write(BenchResult result, PageSeries series, Set<String> beside, Appendable out)
      throws IOException {
    write(result, out);
  }
}
