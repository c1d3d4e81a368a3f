package org.etcdbench.core.run;

import java.util.List;
import org.etcdbench.core.load.record.IntervalRecording;
import org.etcdbench.core.load.record.RequestListener;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.SeriesPoint;
import org.etcdbench.core.scenario.Scenario;

/** Reports an extra run on one CPU. Its latencies must not mix with those of the test itself. */
public final class OneCpuListener extends ForwardingListener {

  public OneCpuListener(RunListener target) {
    super(target);
  }

  @Override
  public void runStarted(Scenario scenario, int run, int position, int total) {
    oneCpuRunStarted(scenario, run, position, total);
  }

  @Override
  public RequestListener requests(Scenario scenario, IterationResult.Kind kind) {
    return RequestListener.NONE;
  }

  @Override
  public void intervals(
      Scenario scenario, int run, IterationResult iteration, List<IntervalRecording> intervals) {}

  @Override
  public void observed(Scenario scenario, int run, List<SeriesPoint> points) {}
}
