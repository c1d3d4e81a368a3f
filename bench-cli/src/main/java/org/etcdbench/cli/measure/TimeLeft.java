package org.etcdbench.cli.measure;

import java.time.Duration;
import org.etcdbench.core.run.Estimate;
import org.etcdbench.core.run.Plan;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;

/** How far a benchmark is, and how long it still takes by its plan and by its runs so far. */
final class TimeLeft {
  /** The pace counts once this fraction, as 1 in so many, of the expected time is done. */
  private static final int PACE_KNOWN_AFTER = 8;

  private final Time time;
  private final Plan plan;
  private Duration expectedOfRuns = Duration.ZERO;
  private int repetitions;
  private long firstRunNs;
  private int runsBefore;
  private int replaced;
  private Duration expectedOfReplaced = Duration.ZERO;
  private Duration expectedOfDone = Duration.ZERO;

  /**
   * Of a process that is about to begin its part.
   *
   * @param repetitionsBefore that other processes have carried out
   */
  TimeLeft(Time time, Plan plan, int repetitionsBefore) {
    this.time = time;
    this.plan = plan;
    expect(repetitionsBefore, plan.runs());
  }

  /** Sets the number of repetitions, of which other processes measured the first {@code before}. */
  void expect(int before, int total) {
    this.repetitions = total;
    this.runsBefore = before * plan.scenarios().size();
    int own = total - before;
    Duration ofRuns = Estimate.ofRuns(plan).dividedBy(plan.runs()).multipliedBy(own);
    // each further process is warmed up anew
    this.expectedOfRuns =
        plan.forked()
            ? ofRuns.plus(Estimate.ofGeneratorWarmup(plan).multipliedBy(own - 1L))
            : ofRuns;
  }

  /** How many runs of the whole have been begun with this one of the process. */
  int position(int ofProcess) {
    return runsBefore + ofProcess;
  }

  /** How many there are in all. */
  int total() {
    return repetitions * plan.scenarios().size() + replaced;
  }

  /** How many repetitions are expected in all. */
  int repetitions() {
    return repetitions;
  }

  /** A run begins. */
  void runStarted(int position) {
    if (position == 1) {
      firstRunNs = time.nanoTime();
    }
  }

  /** A run of this scenario is over. */
  void runEnded(Scenario scenario) {
    expectedOfDone = expectedOfDone.plus(Estimate.ofRun(plan, scenario));
  }

  /** A run of this scenario is over, and will be measured again. */
  void runReplaced(Scenario scenario) {
    replaced++;
    expectedOfReplaced = expectedOfReplaced.plus(Estimate.ofRun(plan, scenario));
    runEnded(scenario);
  }

  /** What the plan expects of the runs left, as much longer as those that are over took. */
  Duration get() {
    Duration left = expectedOfRuns.plus(expectedOfReplaced).minus(expectedOfDone);
    if (left.isNegative()) {
      return Duration.ZERO;
    }
    // the first runs include starting members, and simultaneous runs end together
    if (expectedOfDone.isZero()
        || expectedOfDone.multipliedBy(PACE_KNOWN_AFTER).compareTo(expectedOfRuns) < 0) {
      return left;
    }
    double slower = (double) (time.nanoTime() - firstRunNs) / expectedOfDone.toNanos();
    return Duration.ofNanos(Math.round(left.toNanos() * slower));
  }
}
