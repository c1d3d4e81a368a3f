package org.etcdbench.core.run;

import java.util.ArrayList;
import java.util.List;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.scenario.Scenario;

/** Counts failed runs, and runs an action at a chosen point of the benchmark. */
public class RecordingListener implements RunListener {
  private final Moment moment;
  private final Runnable action;
  private final List<Integer> repetitions = new ArrayList<>();
  private int wentWrong;

  /** When the action takes place. */
  public enum Moment {
    RUN,
    CONNECTED,
    WARMUP,
    MEASUREMENT
  }

  /** Acts when the measured iteration begins. */
  public RecordingListener(Runnable action) {
    this(Moment.MEASUREMENT, action);
  }

  public RecordingListener(Moment moment, Runnable action) {
    this.moment = moment;
    this.action = action;
  }

  public int wentWrong() {
    return wentWrong;
  }

  /** The repetitions that have ended, in order. */
  public List<Integer> repetitions() {
    return repetitions;
  }

  @Override
  public void repetitionEnded(int repetition, BenchResult soFar) {
    repetitions.add(repetition);
  }

  private void reached(Moment now) {
    if (now == moment) {
      action.run();
    }
  }

  @Override
  public void runStarted(Scenario scenario, int run, int position, int total) {
    reached(Moment.RUN);
  }

  @Override
  public void connected(List<String> pinned) {
    reached(Moment.CONNECTED);
  }

  @Override
  public void iterationStarted(Scenario scenario, IterationResult.Kind kind, int index) {
    reached(kind == IterationResult.Kind.WARMUP ? Moment.WARMUP : Moment.MEASUREMENT);
  }

  @Override
  public void runWentWrong(Scenario scenario, int run, Cluster cluster) {
    wentWrong++;
  }
}
