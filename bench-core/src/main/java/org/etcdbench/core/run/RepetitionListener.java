package org.etcdbench.core.run;

import java.util.List;
import java.util.function.UnaryOperator;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.SeriesPoint;
import org.etcdbench.core.scenario.Scenario;

/** Reports one repetition as part of a longer benchmark. */
public final class RepetitionListener extends ForwardingListener {
  private final int runsBefore;
  private final int runsAfter;
  private final UnaryOperator<BenchResult> whole;

  /**
   * Wraps the listener of the whole benchmark.
   *
   * @param runsBefore how many runs this process measured before the repetition
   * @param runsAfter how many it is expected to measure afterwards
   * @param whole adds the earlier repetitions to a result of this one
   */
  public RepetitionListener(
      RunListener target, int runsBefore, int runsAfter, UnaryOperator<BenchResult> whole) {
    super(target);
    this.runsBefore = runsBefore;
    this.runsAfter = runsAfter;
    this.whole = whole;
  }

  @Override
  public void runStarted(Scenario scenario, int run, int position, int total) {
    super.runStarted(scenario, run, runsBefore + position, runsBefore + total + runsAfter);
  }

  @Override
  public void oneCpuRunStarted(Scenario scenario, int run, int position, int total) {
    super.oneCpuRunStarted(scenario, run, runsBefore + position, runsBefore + total + runsAfter);
  }

  @Override
  public void runProgressed(
      Scenario scenario, int run, List<SeriesPoint> points, BenchResult soFar) {
    super.runProgressed(scenario, run, points, whole.apply(soFar));
  }

  @Override
  public void runMeasured(Scenario scenario, RunResult run, BenchResult soFar) {
    super.runMeasured(scenario, run, whole.apply(soFar));
  }

  @Override
  public void runEnded(Scenario scenario, RunResult run, BenchResult soFar) {
    super.runEnded(scenario, run, whole.apply(soFar));
  }

  @Override
  public void repetitionEnded(int repetition, BenchResult soFar) {
    // RepeatedBenchmark reports this once it knows whether another repetition follows
  }
}
