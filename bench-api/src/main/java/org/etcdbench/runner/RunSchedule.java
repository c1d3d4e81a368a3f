package org.etcdbench.runner;

import java.time.Duration;
import java.util.Optional;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.RunGoal;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.run.Session;
import org.etcdbench.core.run.benchmark.RepeatedBenchmark;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;

/** Decides after each repetition how many there will be. */
final class RunSchedule implements RepeatedBenchmark.Schedule, RunListener {

  private final Optional<RunGoal> goal;
  private final Bounds bounds;
  private final Time time;
  private final long startNs;
  private long lastNs;
  private long longestNs = 1;

  /**
   * Repetition counts, including those of an earlier invocation.
   *
   * @param before the number already finished
   * @param required the number to make even after the time limit
   * @param least the profile's runs; only the time limit ends a benchmark sooner
   * @param estimated the number expected to fit the time limit
   * @param most the hard maximum
   */
  record Bounds(int before, int required, int least, int estimated, int most) {}

  /** The time limit starts now. */
  RunSchedule(Optional<RunGoal> goal, Bounds bounds, Time time) {
    this.goal = goal;
    this.bounds = bounds;
    this.time = time;
    this.startNs = time.nanoTime();
    this.lastNs = startNs;
  }

  /**
   * Estimates how many repetitions fit a goal's time limit.
   *
   * @param first the duration of the first one, with the generator's warm-up
   * @throws RunRefusedException if none does
   */
  static int estimate(RunGoal goal, Duration first, Duration later) {
    if (first.compareTo(goal.maxTime()) > 0) {
      throw new RunRefusedException(
          "one run of every test takes about "
              + Durations.format(Duration.ofSeconds(first.toSeconds() + 1))
              + ", but the time limit is "
              + Durations.format(goal.maxTime())
              + "; raise --max-time");
    }
    return (int) Math.min(RunGoal.MAX_RUNS, 1 + goal.maxTime().minus(first).dividedBy(later));
  }

  /** Returns a session that also tells this schedule when its runs start. */
  Session timing(Session session) {
    return session.reportingTo(RunListener.both(session.listener(), this));
  }

  /** Returns this schedule, but with each decision reported to a listener. */
  RepeatedBenchmark.Schedule reportingTo(RunnerListener listener) {
    return new RepeatedBenchmark.Schedule() {
      @Override
      public int expectedRuns(BenchResult soFar, int done) {
        int expected = RunSchedule.this.expectedRuns(soFar, done);
        listener.runsExpected(bounds.before(), expected);
        return expected;
      }

      @Override
      public boolean hasTimeForReplacements() {
        return RunSchedule.this.hasTimeForReplacements();
      }
    };
  }

  @Override
  public int expectedRuns(BenchResult soFar, int done) {
    if (goal.isEmpty()) {
      return bounds.least();
    }
    long fitting =
        Math.min(bounds.most(), Math.max(bounds.required(), fitting(goal.get().maxTime(), done)));
    return (int)
        Math.min(
            fitting,
            PrecisionStatus.of(soFar).map(status -> wanted(status, done)).orElse(bounds.most()));
  }

  @Override
  public boolean hasTimeForReplacements() {
    long neededNs = time.nanoTime() - startNs + 2 * longestNs;
    return goal.map(limited -> neededNs <= limited.maxTime().toNanos()).orElse(true);
  }

  /** The generator's warm-up uses up time, but is not part of a repetition. */
  @Override
  public void runStarted(Scenario scenario, int run, int position, int total) {
    if (position == 1) {
      lastNs = time.nanoTime();
    }
  }

  private int wanted(PrecisionStatus status, int done) {
    return Math.max(bounds.least(), status.runsNeeded().orElse(done));
  }

  /** Assumes that every further repetition takes as long as the slowest so far. */
  private long fitting(Duration limit, int done) {
    if (done == bounds.before()) {
      return bounds.estimated();
    }
    long nowNs = time.nanoTime();
    longestNs = Math.max(longestNs, nowNs - lastNs);
    lastNs = nowNs;
    return done + Math.max(0, limit.toNanos() - (nowNs - startNs)) / longestNs;
  }
}
