package org.etcdbench.core.run;

import java.time.Duration;
import java.util.List;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.core.load.record.IntervalRecording;
import org.etcdbench.core.load.record.RequestListener;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.ReplacedRun;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.SeriesPoint;
import org.etcdbench.core.scenario.Scenario;

/** Receives the progress of a benchmark, on the thread that runs it. All methods are optional. */
public interface RunListener {
  /** Returns a listener that notifies both listeners, in order. */
  static RunListener both(RunListener first, RunListener second) {
    return new CompositeRunListener(first, second);
  }

  /** Called when the load generator's warm-up starts. */
  default void generatorWarmup(Duration duration) {}

  /** Called when the warm-up of custom code starts, with the limit for all tests together. */
  default void codeWarmup(Duration limit) {}

  /**
   * Called every few seconds during the warm-up of a custom test, and at its end.
   *
   * @param elapsed the time since the warm-up of custom code started
   * @param compilationPct the JIT compilers' recent share of one CPU
   */
  default void codeWarmupProgress(Scenario test, Duration elapsed, double compilationPct) {}

  /** Reports prefill progress every few seconds, possibly from a simultaneous run's thread. */
  default void prefilling(long doneBytes, long totalBytes) {}

  /**
   * Called before runs that are measured at the same time. Only the first reports its events as
   * they happen; those of the others follow when all have ended. If the runs belong to several
   * benchmarks, only the listener of the first is called.
   */
  default void simultaneousRuns(List<Scenario> scenarios) {}

  /**
   * Called when a run starts.
   *
   * @param position its position among all runs, starting at 1
   */
  default void runStarted(Scenario scenario, int run, int position, int total) {}

  /**
   * Called instead of {@link #runStarted} for an extra run of {@link ScenarioResult#onOneCpu}. Such
   * a run reports no requests, intervals or observations.
   */
  default void oneCpuRunStarted(Scenario scenario, int run, int position, int total) {
    runStarted(scenario, run, position, total);
  }

  /**
   * Called once, when the first repetition has finished its extra runs on one CPU.
   *
   * @param extraRuns a result with only those runs, which the partial result does not have yet
   */
  default void firstOneCpuRunsEnded(BenchResult extraRuns) {}

  /** Called when a run has its cluster, before the prefill. */
  default void clusterReady(Cluster cluster) {}

  /** Reports the connection count per member, such as {@code m1=50}, once connected. */
  default void connected(List<String> pinned) {}

  default void iterationStarted(Scenario scenario, IterationResult.Kind kind, int index) {}

  /** Returns the listener for the current iteration's requests. */
  default RequestListener requests(Scenario scenario, IterationResult.Kind kind) {
    return RequestListener.NONE;
  }

  default void iterationEnded(Scenario scenario, IterationResult iteration) {}

  /** Reports the per-second recordings of a measured iteration. */
  default void intervals(
      Scenario scenario, int run, IterationResult iteration, List<IntervalRecording> intervals) {}

  /** Reports a run's per-second series of the members, generator and load, in time order. */
  default void observed(Scenario scenario, int run, List<SeriesPoint> points) {}

  /** Reports, as a sentence, the latency of an existing cluster's other clients during a run. */
  default void otherClients(String waited) {}

  /** Reports completed or remaining cleanup that no run's result records, as a sentence. */
  default void aftermath(String sentence) {}

  /** Called for a failed or invalid run while its cluster is open, so that logs can be saved. */
  default void runWentWrong(Scenario scenario, int run, Cluster cluster) {}

  /**
   * Called about twice a minute in a run of more than a minute, possibly on another thread.
   *
   * @param points the new points of the run's time series. They are provisional: {@link #observed}
   *     reports them again, unless the run is replaced.
   * @param soFar the partial result, in which the runs in progress are marked as interrupted
   */
  default void runProgressed(
      Scenario scenario, int run, List<SeriesPoint> points, BenchResult soFar) {}

  /** Called after measuring and before cleanup, which may be slow or interrupted. */
  default void runMeasured(Scenario scenario, RunResult run, BenchResult soFar) {}

  /**
   * A run was spoiled and is measured again, which adds one to the total. It has no intervals, no
   * observations and no {@link #runEnded} event.
   */
  default void runReplaced(Scenario scenario, ReplacedRun spoiled) {}

  /** Called when a run has ended, with the partial result. */
  default void runEnded(Scenario scenario, RunResult run, BenchResult soFar) {}

  /**
   * Called when all tests have finished a repetition, with the partial result.
   *
   * @param repetition the repetition number, starting at 1
   */
  default void repetitionEnded(int repetition, BenchResult soFar) {}
}
