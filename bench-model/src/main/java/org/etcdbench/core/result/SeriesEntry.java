package org.etcdbench.core.result;

import java.util.Objects;
import org.etcdbench.core.util.Require;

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
    Require.atLeast("run", run, 1);
  }
}
