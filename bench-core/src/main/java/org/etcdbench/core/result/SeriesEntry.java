package org.etcdbench.core.result;

import java.util.Objects;

/**
 * A line of {@code timeseries.csv}: a data point with its scenario and run.
 *
 * @param scenario the scenario ID
 * @param run the 1-based run number
 */
public record SeriesEntry(String scenario, int run, SeriesPoint point) {
  public SeriesEntry {
    Objects.requireNonNull(scenario, "scenario is null");
    Objects.requireNonNull(point, "point is null");
    if (run < 1) {
      throw new IllegalArgumentException("run must be >= 1, got: " + run);
    }
  }
}
