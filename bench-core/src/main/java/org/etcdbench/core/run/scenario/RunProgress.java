package org.etcdbench.core.run.scenario;

import java.util.List;
import org.etcdbench.core.result.SeriesPoint;

/** Receives a long run while it is being measured, so that a killed process does not lose it. */
@FunctionalInterface
public interface RunProgress {
  /** For a run whose beginning is of no use, such as a trial of a capacity search. */
  RunProgress NONE = (soFar, points) -> {};

  /**
   * Called on the run's thread, or on another one while the run's thread sends the load.
   *
   * @param soFar the run as if it had been interrupted
   * @param points the new points of its time series
   */
  void measured(MeasuredRun soFar, List<SeriesPoint> points);
}
