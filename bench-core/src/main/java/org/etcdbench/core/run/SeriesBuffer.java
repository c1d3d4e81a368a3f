package org.etcdbench.core.run;

import java.util.ArrayList;
import java.util.List;
import org.etcdbench.core.load.record.IntervalRecording;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.SeriesPoint;
import org.etcdbench.core.scenario.Scenario;

/** Holds back a run's time series, so that those of a replaced run reach no log or chart. */
public final class SeriesBuffer extends ForwardingListener {
  private final List<Runnable> events = new ArrayList<>();

  public SeriesBuffer(RunListener target) {
    super(target);
  }

  /** Delivers the buffered events. */
  public void release() {
    events.forEach(Runnable::run);
    events.clear();
  }

  @Override
  public void intervals(
      Scenario scenario, int run, IterationResult iteration, List<IntervalRecording> intervals) {
    events.add(() -> super.intervals(scenario, run, iteration, intervals));
  }

  @Override
  public void observed(Scenario scenario, int run, List<SeriesPoint> points) {
    events.add(() -> super.observed(scenario, run, points));
  }
}
