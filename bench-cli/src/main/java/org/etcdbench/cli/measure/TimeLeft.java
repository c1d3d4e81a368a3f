package org.etcdbench.cli.measure;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.etcdbench.core.run.Estimate;
import org.etcdbench.core.run.Plan;
import org.etcdbench.core.run.internal.order.PlannedRuns;
import org.etcdbench.core.run.internal.order.PlannedRuns.ExtraRuns;
import org.etcdbench.core.scenario.Pairing;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;

/** Estimates a benchmark's remaining time from its plan and the pace of completed runs. */
final class TimeLeft {
  /** The measured pace is used once 1/8 of the expected work is done. */
  private static final int PACE_KNOWN_AFTER = 8;

  private final Time time;
  private final Plan plan;
  private final int turns;
  private Duration expectedOfRuns = Duration.ZERO;
  private PlannedRuns planned;

  private int repetitionsBefore;
  private int repetitions;
  private int runs;
  private long firstRunNs;
  private int runsBefore;
  private int replaced;
  private Duration expectedOfReplaced = Duration.ZERO;
  private Duration expectedOfDone = Duration.ZERO;

  /**
   * Starts after other processes completed {@code repetitionsBefore} repetitions.
   *
   * @param variants the number of etcd builds or settings that each run this plan
   */
  TimeLeft(Time time, Plan plan, int repetitionsBefore, int variants) {
    this.turns = plan.machine().pairing() == Pairing.SIDE_BY_SIDE ? 1 : variants;
    this.time = time;
    this.plan = plan;
    this.planned = PlannedRuns.only(plan);
    expect(repetitionsBefore, plan.repetitions());
  }

  /** Sets the number of repetitions, of which other processes measured the first {@code before}. */
  void expect(int before, int total) {
    this.repetitionsBefore = before;
    this.repetitions = total;
    this.runsBefore = planned.runs(0, before);
    this.runs = planned.runs(0, total);
    Map<List<Scenario>, Duration> byTests = new HashMap<>();
    Duration extra = expected(planned.oneCpuTests());
    Duration ofRuns =
        IntStream.rangeClosed(before + 1, total)
            .mapToObj(planned::tests)
            .map(tests -> byTests.computeIfAbsent(tests, this::expected).plus(extra))
            .reduce(Duration.ZERO, Duration::plus);
    // each later fork repeats the generator warm-up
    this.expectedOfRuns =
        plan.forked()
            ? ofRuns.plus(Estimate.ofGeneratorWarmup(plan).multipliedBy(total - before - 1L))
            : ofRuns;
  }

  private Duration expected(List<Scenario> tests) {
    return tests.stream()
        .map(test -> Estimate.ofRun(plan, test))
        .reduce(Duration.ZERO, Duration::plus);
  }

  /** Converts a run's position in this process to its position in the whole benchmark. */
  int position(int ofProcess) {
    return runsBefore + ofProcess;
  }

  /** The total number of runs, including replacements. */
  int total() {
    return runs + replaced;
  }

  int repetitions() {
    return repetitions;
  }

  /**
   * Records the start of a run.
   *
   * @param total the number of runs in this process
   * @param oneCpu whether it is an extra run on one CPU; the first shows that the benchmark has
   *     them, and its total shows whether they replace other runs
   */
  void runStarted(int position, int total, boolean oneCpu) {
    if (oneCpu && !planned.oneCpu()) {
      PlannedRuns replacing = new PlannedRuns(plan, ExtraRuns.REPLACING);
      planned =
          total > replacing.runs(repetitionsBefore, repetitions)
              ? new PlannedRuns(plan, ExtraRuns.ADDITIONAL)
              : replacing;
      expect(repetitionsBefore, repetitions);
    }
    if (position == 1) {
      firstRunNs = time.nanoTime();
    }
  }

  void runEnded(Scenario scenario) {
    expectedOfDone = expectedOfDone.plus(Estimate.ofRun(plan, scenario));
  }

  /** Records a finished run that will be measured again. */
  void runReplaced(Scenario scenario) {
    replaced++;
    expectedOfReplaced = expectedOfReplaced.plus(Estimate.ofRun(plan, scenario));
    runEnded(scenario);
  }

  /** Returns the planned time of the remaining runs, scaled by the measured pace. */
  Duration get() {
    Duration left = expectedOfRuns.plus(expectedOfReplaced).minus(expectedOfDone);
    if (left.isNegative()) {
      return Duration.ZERO;
    }
    // the first runs include starting members, and simultaneous runs end together
    if (expectedOfDone.isZero()
        || expectedOfDone.multipliedBy(PACE_KNOWN_AFTER).compareTo(expectedOfRuns) < 0) {
      return left.multipliedBy(turns);
    }
    // the measured pace includes the other variants' time
    double slower = (double) (time.nanoTime() - firstRunNs) / expectedOfDone.toNanos();
    return Duration.ofNanos(Math.round(left.toNanos() * slower));
  }
}
