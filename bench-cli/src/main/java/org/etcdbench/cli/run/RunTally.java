package org.etcdbench.cli.run;

import com.google.common.collect.Comparators;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.result.ReplacedRun;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.run.benchmark.Estimate;
import org.etcdbench.core.run.benchmark.PlannedRuns;
import org.etcdbench.core.run.benchmark.PlannedRuns.ExtraRuns;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.Pairing;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;

/**
 * Counts the runs of a plan, and keeps the {@link TimeLeft} up to date. It must receive each event
 * before the listeners that read it.
 */
final class RunTally implements RunListener {
  private final Plan plan;
  private final boolean existing;
  private final int plansAtOnce;
  private final Turn turn;
  private final TimeLeft timeLeft;
  private final Function<Scenario, Duration> timeWithQuota;
  private final Function<Scenario, Duration> timeWithoutQuota;

  private PlannedRuns planned;
  private Duration plannedTime = Duration.ZERO;
  private int repetitionsBefore;
  private int repetitions;
  private int runsBefore;
  private int runs;
  private int replaced;
  private int position;
  private boolean onOneCpu;
  private boolean sizesTakeTurns;

  /** The runs that are measured at the same time, which may belong to several plans. */
  private static final class Turn {
    private List<Scenario> scenarios = List.of();
    private int reported;
  }

  private RunTally(Plan plan, boolean existing, int plansAtOnce, Turn turn, TimeLeft timeLeft) {
    this.plan = plan;
    this.existing = existing;
    this.plansAtOnce = plansAtOnce;
    this.turn = turn;
    this.timeLeft = timeLeft;
    this.timeWithQuota = Estimate.ofEachRun(plan);
    this.timeWithoutQuota = Estimate.ofEachRunWithoutQuota(plan);
    this.planned = PlannedRuns.only(plan);
  }

  /**
   * Creates a tally for each plan of an experiment. They share one estimate of the time left.
   *
   * @param existing whether the target is an existing cluster
   * @param repetitionsBefore the number of repetitions completed by other processes
   */
  static List<RunTally> of(List<Plan> plans, boolean existing, int repetitionsBefore, Time time) {
    Turn turn = new Turn();
    TimeLeft timeLeft = new TimeLeft(time);
    List<RunTally> tallies = new ArrayList<>();
    for (Plan plan : plans) {
      int plansAtOnce = plan.machine().pairing() == Pairing.SIDE_BY_SIDE ? plans.size() : 1;
      RunTally tally = new RunTally(plan, existing, plansAtOnce, turn, timeLeft);
      tally.expect(repetitionsBefore, plan.repetitions());
      tallies.add(tally);
    }
    return List.copyOf(tallies);
  }

  /** Sets the number of repetitions, of which other processes measured the first {@code before}. */
  void expect(int before, int total) {
    this.repetitionsBefore = before;
    this.repetitions = total;
    this.runsBefore = planned.runs(0, before);
    this.runs = planned.runs(0, total);
    Map<List<Scenario>, Duration> byTests = new HashMap<>();
    Duration extra = share(planned.oneCpuTests(), true);
    Duration all =
        IntStream.rangeClosed(before + 1, total)
            .mapToObj(planned::tests)
            .map(tests -> byTests.computeIfAbsent(tests, each -> share(each, false)).plus(extra))
            .reduce(Duration.ZERO, Duration::plus);
    if (plan.forked()) {
      // each later fork repeats the generator warm-up
      all = all.plus(Estimate.ofGeneratorWarmup(plan).multipliedBy(total - before - 1L));
    }
    timeLeft.plan(all.minus(plannedTime));
    plannedTime = all;
  }

  private Duration share(List<Scenario> tests, boolean extra) {
    return tests.stream().map(test -> share(test, extra)).reduce(Duration.ZERO, Duration::plus);
  }

  /** A run's part of the time of the whole experiment. */
  private Duration share(Scenario test, boolean extra) {
    if (existing) {
      return Estimate.ofRunOnExistingCluster(test);
    }
    Duration own = (sizesTakeTurns && !extra ? timeWithoutQuota : timeWithQuota).apply(test);
    return own.dividedBy(plansAtOnce);
  }

  Plan plan() {
    return plan;
  }

  boolean existing() {
    return existing;
  }

  /** The position of the latest run in the whole benchmark, from 1. */
  int position() {
    return runsBefore + position;
  }

  /** The total number of runs, including replacements. */
  int total() {
    return runs + replaced;
  }

  int repetitions() {
    return repetitions;
  }

  /** The latest run's test, and those that are measured at the same time. */
  List<Scenario> simultaneous() {
    return turn.scenarios;
  }

  /** Whether the latest run had already ended when its start was reported. */
  boolean isReportedLate() {
    return turn.reported > 1;
  }

  TimeLeft timeLeft() {
    return timeLeft;
  }

  /** The time left, for a line that is printed once. */
  Duration eta() {
    return Comparators.max(timeLeft.get(), Duration.ZERO);
  }

  @Override
  public void generatorWarmup(Duration duration) {
    timeLeft.warmupStarted(Estimate.ofGeneratorWarmup(plan));
  }

  @Override
  public void simultaneousRuns(List<Scenario> scenarios) {
    turn.scenarios = scenarios;
    turn.reported = 0;
  }

  @Override
  public void runStarted(Scenario scenario, int run, int position, int total) {
    start(scenario, position, false);
  }

  private void start(Scenario scenario, int ofProcess, boolean extra) {
    position = ofProcess;
    onOneCpu = extra;
    if (turn.reported == turn.scenarios.size()) {
      simultaneousRuns(List.of(scenario));
    }
    turn.reported++;
    if (!isReportedLate()) {
      timeLeft.runStarted(existing ? share(scenario, extra) : Estimate.ofRun(scenario));
    }
  }

  /** The first extra run shows that there are some, and its total whether they replace others. */
  @Override
  public void oneCpuRunStarted(Scenario scenario, int run, int position, int total) {
    if (!planned.oneCpu()) {
      PlannedRuns replacing = new PlannedRuns(plan, ExtraRuns.REPLACING);
      planned =
          total > replacing.runs(repetitionsBefore, repetitions)
              ? new PlannedRuns(plan, ExtraRuns.ADDITIONAL)
              : replacing;
      expect(repetitionsBefore, repetitions);
    }
    start(scenario, position, true);
  }

  @Override
  public void iterationStarted(Scenario scenario, IterationResult.Kind kind, int index) {
    Iterations measurement = scenario.measurement();
    if (kind == IterationResult.Kind.MEASUREMENT
        && !isReportedLate()
        && measurement.length() instanceof IterationLength.Time each) {
      timeLeft.runNeeds(each.duration().multipliedBy(measurement.count() - index + 1L));
    }
  }

  @Override
  public void runEnded(Scenario scenario, RunResult run, BenchResult soFar) {
    // only a result shows how the members' CPUs are limited
    if (!sizesTakeTurns && !hasQuota(soFar)) {
      sizesTakeTurns = true;
      expect(repetitionsBefore, repetitions);
    }
    timeLeft.runEnded(share(scenario, onOneCpu));
  }

  private static boolean hasQuota(BenchResult result) {
    return result
        .environment()
        .sharesOfMembers()
        .filter(cpus -> cpus.method() == MemberCpus.Method.SIMULTANEOUS_QUOTA)
        .isPresent();
  }

  @Override
  public void runReplaced(Scenario scenario, ReplacedRun spoiled) {
    replaced++;
    timeLeft.plan(share(scenario, onOneCpu));
    timeLeft.runEnded(share(scenario, onOneCpu));
  }
}
