package org.etcdbench.core.run.benchmark;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.SeriesPoint;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.run.scenario.MeasuredRows;
import org.etcdbench.core.run.scenario.MeasuredRun;
import org.etcdbench.core.run.scenario.RunProgress;
import org.etcdbench.core.scenario.Scenario;

/** Reports the result so far while the runs of one turn are being measured. Thread-safe. */
final class RunsInProgress {
  private final MeasuredRows ended;
  private final Function<List<ScenarioResult>, BenchResult> result;
  private final RunListener listener;
  private final Map<Scenario, MeasuredRun> running = new LinkedHashMap<>();

  /**
   * Starts without any run in progress.
   *
   * @param ended the earlier runs, which do not change during the turn
   * @param result makes a partial result of rows
   */
  RunsInProgress(
      MeasuredRows ended,
      Function<List<ScenarioResult>, BenchResult> result,
      RunListener listener) {
    this.ended = ended;
    this.result = result;
    this.listener = listener;
  }

  /** An extra run on one CPU is of no use without its end. */
  RunProgress of(RunOrder.Entry entry) {
    return entry.oneCpu()
        ? RunProgress.NONE
        : (soFar, points) -> report(entry.scenario(), soFar, points);
  }

  synchronized Optional<MeasuredRun> saved(Scenario test) {
    return Optional.ofNullable(running.get(test));
  }

  private synchronized void report(Scenario test, MeasuredRun soFar, List<SeriesPoint> points) {
    running.put(test, soFar);
    MeasuredRows all = ended.copy();
    running.forEach(all::add);
    listener.runProgressed(test, soFar.run().run(), points, result.apply(all.judged()));
  }
}
