package org.etcdbench.runner;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.core.load.record.IntervalRecording;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.ReplacedRun;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.SeriesPoint;
import org.etcdbench.core.result.store.IntervalTag;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * Saves what has been measured so far. After a failed write, it stops the experiment at the end of
 * the current run, so that the figures of that run can still be shown.
 */
final class ResultCheckpointer implements RunListener {
  private static final Duration SECOND = Duration.ofSeconds(1);

  /** A checkpoint rewrites all runs. Checkpoints slower than this are rate-limited. */
  private static final Duration SLOW_CHECKPOINT = Duration.ofMillis(50);

  /** The checkpoint interval as a multiple of its duration, which caps the overhead at 5%. */
  private static final int INTERVAL_FACTOR = 20;

  /** Lowers the overhead to 1%, as long as a killed process loses no more than {@link #BRIEF}. */
  private static final int BRIEF_INTERVAL_FACTOR = 100;

  private static final Duration BRIEF = Duration.ofSeconds(20);

  private static final int WARMUP_CHECKPOINTS = 10;

  private final Time time;
  private final ResultStore store;
  private final Consumer<String> warnings;
  private final UnaryOperator<BenchResult> complete;
  private long nextNs;
  private long nextInRunNs;
  private int checkpoints;
  private volatile @Nullable IOException failure;
  private @Nullable BenchResult latest;

  /**
   * Creates a checkpointer.
   *
   * @param warnings receives failures to save member logs
   * @param complete adds the caller's metadata to a result
   */
  ResultCheckpointer(
      ResultStore store,
      Consumer<String> warnings,
      Time time,
      UnaryOperator<BenchResult> complete) {
    this.complete = complete;
    this.time = time;
    this.nextNs = time.nanoTime();
    this.nextInRunNs = nextNs;
    this.store = store;
    this.warnings = warnings;
  }

  @Override
  public void intervals(
      Scenario scenario, int run, IterationResult iteration, List<IntervalRecording> intervals) {
    try {
      for (IntervalRecording interval : intervals) {
        append(scenario, run, iteration, interval);
      }
    } catch (IOException e) {
      failure = e;
    }
  }

  private void append(
      Scenario scenario, int run, IterationResult iteration, IntervalRecording interval)
      throws IOException {
    Duration offset = SECOND.multipliedBy(interval.second());
    Instant start = iteration.startedAt().plus(offset);
    Duration left = Duration.ofNanos(iteration.windowNs()).minus(offset);
    // requests in flight at the end of the window can fail after it
    boolean last = left.compareTo(SECOND) < 0 && left.toMillis() > 0;
    Duration length = last ? left : SECOND;
    IterationResult.Kind kind = iteration.kind();
    int index = iteration.index();
    Outcome outcome = interval.outcome();
    store.appendInterval(
        IntervalTag.response(scenario, run, kind, index, outcome),
        start,
        length,
        interval.response());
    store.appendInterval(
        IntervalTag.service(scenario, run, kind, index, outcome),
        start,
        length,
        interval.service());
    store.appendInterval(
        IntervalTag.startDelay(scenario, run, kind, index, outcome),
        start,
        length,
        interval.startDelay());
  }

  @Override
  public void observed(Scenario scenario, int run, List<SeriesPoint> points) {
    if (failure != null) {
      // the file may end with a truncated line
      return;
    }
    try {
      store.appendSeries(scenario.id(), run, points);
    } catch (IOException e) {
      failure = e;
    }
  }

  @Override
  public void runProgressed(
      Scenario scenario, int run, List<SeriesPoint> points, BenchResult soFar) {
    long beganNs = time.nanoTime();
    if (failure != null) {
      return;
    }
    try {
      store.appendProvisionalSeries(scenario.id(), run, points);
      if (beganNs - nextInRunNs >= 0) {
        store.checkpoint(complete.apply(soFar));
        nextInRunNs = beganNs + INTERVAL_FACTOR * (time.nanoTime() - beganNs);
      }
    } catch (IOException e) {
      failure = e;
    }
  }

  @Override
  public void runReplaced(Scenario scenario, ReplacedRun spoiled) {
    try {
      store.discardProvisionalSeries();
    } catch (IOException e) {
      failure = e;
    }
  }

  @Override
  public void runWentWrong(Scenario scenario, int run, Cluster cluster) {
    try {
      cluster.keepLogs(store.memberLogs(scenario.id() + ".r" + run));
    } catch (IOException | UncheckedIOException e) {
      // a missing log must not prevent saving the result
      warnings.accept("cannot save the members' logs: " + e.getMessage());
    }
  }

  @Override
  public void runMeasured(Scenario scenario, RunResult run, BenchResult soFar) {
    // only an existing cluster has a slow cleanup; other runs are saved in runEnded
    if (!run.keyPrefix().isEmpty()) {
      checkpoint(run, soFar);
    }
  }

  @Override
  public void runEnded(Scenario scenario, RunResult run, BenchResult soFar) {
    latest = soFar;
    checkpoint(run, soFar);
    if (failure != null) {
      throw new UncheckedIOException(failure);
    }
  }

  /** Why a write failed; empty if none did. */
  Optional<IOException> failure() {
    return Optional.ofNullable(failure);
  }

  /** The result up to the last run that ended, whether or not it was saved. */
  Optional<BenchResult> latest() {
    return Optional.ofNullable(latest);
  }

  private void checkpoint(RunResult run, BenchResult soFar) {
    long beganNs = time.nanoTime();
    boolean last = run.has(Finding.Code.INTERRUPTED);
    // a checkpoint must not include a run whose logs are incomplete
    if (failure != null || (beganNs - nextNs < 0 && !last)) {
      return;
    }
    try {
      store.checkpoint(complete.apply(soFar));
      long tookNs = time.nanoTime() - beganNs;
      // the first checkpoints are slow because of class loading and JIT compilation
      if (++checkpoints > WARMUP_CHECKPOINTS && tookNs > SLOW_CHECKPOINT.toNanos()) {
        long briefNs = Math.min(BRIEF.toNanos(), BRIEF_INTERVAL_FACTOR * tookNs);
        nextNs = beganNs + Math.max(briefNs, INTERVAL_FACTOR * tookNs);
      }
    } catch (IOException e) {
      failure = e;
    }
  }
}
