package org.etcdbench.core.plan;

import com.google.common.math.IntMath;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult.ProfileSource;
import org.etcdbench.core.result.RunGoal;
import org.etcdbench.core.scenario.CpuDemand;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.scenario.EtcdArgs;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.MemberMachine;
import org.etcdbench.core.scenario.Pairing;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.Require;
import org.jspecify.annotations.Nullable;

/**
 * A parsed and validated profile.
 *
 * @param source the profile as given
 * @param scenarios at least one, without duplicates
 * @param runs independent repetitions of each scenario, 1..1000
 * @param etcdVersion the version of managed members, or a prefix such as {@code 3.5}; empty for any
 * @param etcdArgs extra arguments for managed members
 * @param maxErrorPct the percentage of failed requests above which a run is invalid, 0..100
 * @param generatorWarmup the load generator's warm-up time before the first run
 * @param iterationLimit the maximum duration of an iteration
 * @param stopRules when to stop a load to protect an existing cluster's other clients
 * @param machine the resources of each managed member
 * @param freshMembers how often managed members are replaced
 * @param warmUntilSteady whether the generator's warm-up ends early once compilation has subsided
 * @param forked whether each repetition runs in a new process, with its own warm-up
 * @param etcdEnv extra environment variables of managed members
 * @param sizeRuns replaces {@code runs} if throughput tests compare cluster sizes; null if none
 * @param codeWarmupLimit the longest warm-up of custom code; null to derive it from the planned
 *     duration
 */
public record Plan(
    ProfileSource source,
    List<Scenario> scenarios,
    int runs,
    String etcdVersion,
    List<String> etcdArgs,
    double maxErrorPct,
    Duration generatorWarmup,
    Duration iterationLimit,
    EtcdSecurity security,
    ObserveSettings observe,
    StopRules stopRules,
    MemberMachine machine,
    FreshMembers freshMembers,
    boolean warmUntilSteady,
    boolean forked,
    Map<String, String> etcdEnv,
    @Nullable SizeRuns sizeRuns,
    @Nullable Duration codeWarmupLimit) {

  /** With fewer runs, one replacement would add half of the time or more. */
  public static final int MIN_RUNS_TO_REPLACE = 3;

  private static final int RUNS_PER_REPLACEMENT = 5;

  /**
   * The maximum run length. Per-second data takes about 30 MB per hour with seven members. A long
   * iteration moves it to a file, but further workers keep theirs in the heap.
   */
  public static final Duration LONGEST_RUN = Duration.ofHours(6);

  /** Checks the bounds and copies the lists. */
  public Plan {
    Objects.requireNonNull(source, "source is null");
    Objects.requireNonNull(security, "security is null");
    Objects.requireNonNull(observe, "observe is null");
    Objects.requireNonNull(stopRules, "stopRules is null");
    Objects.requireNonNull(machine, "machine is null");
    Objects.requireNonNull(freshMembers, "freshMembers is null");
    Objects.requireNonNull(etcdVersion, "etcdVersion is null");
    scenarios = List.copyOf(scenarios);
    etcdArgs = List.copyOf(etcdArgs);
    etcdEnv = Map.copyOf(etcdEnv);
    if (scenarios.isEmpty()) {
      throw new IllegalArgumentException("scenarios must be >= 1, got: 0");
    }
    scenarios.forEach(Plan::requireNotTooLong);
    Require.inRange("runs", runs, 1, RunGoal.MAX_RUNS);
    Require.percentage("max-error-pct", maxErrorPct);
    Durations.requireNotNegative("generator-warmup", generatorWarmup);
    Durations.requirePositive("iteration-limit", iterationLimit);
  }

  private static void requireNotTooLong(Scenario scenario) {
    Duration timed = timed(scenario.warmup()).plus(timed(scenario.measurement()));
    if (timed.compareTo(LONGEST_RUN) > 0) {
      throw new IllegalArgumentException(
          "warmup and measurement of a run must total <= "
              + Durations.format(LONGEST_RUN)
              + ", got: "
              + Durations.format(timed)
              + "; to measure for longer, use more runs or save several results");
    }
  }

  private static Duration timed(Iterations iterations) {
    return iterations.length() instanceof IterationLength.Time time
        ? time.duration().multipliedBy(iterations.count())
        : Duration.ZERO;
  }

  public Plan with(List<Scenario> others) {
    return copy(others, runs, security, machine, sizeRuns, codeWarmupLimit);
  }

  private Plan copy(
      List<Scenario> scenarios,
      int runs,
      EtcdSecurity security,
      MemberMachine machine,
      @Nullable SizeRuns sizeRuns,
      @Nullable Duration codeWarmupLimit) {
    return new Plan(
        source,
        scenarios,
        runs,
        etcdVersion,
        etcdArgs,
        maxErrorPct,
        generatorWarmup,
        iterationLimit,
        security,
        observe,
        stopRules,
        machine,
        freshMembers,
        warmUntilSteady,
        forked,
        etcdEnv,
        sizeRuns,
        codeWarmupLimit);
  }

  /** Returns a copy that warms up custom code for at most this long. */
  public Plan withCodeWarmupLimit(Duration limit) {
    return copy(scenarios, runs, security, machine, sizeRuns, limit);
  }

  /** Returns a copy that gives every test this number of runs. */
  public Plan withRuns(int count) {
    return copy(scenarios, count, security, machine, null, codeWarmupLimit);
  }

  /** Returns a copy that gives every test {@link #runs} runs. */
  public Plan withoutSizeRuns() {
    return withRuns(runs);
  }

  /** The number of repetitions. Later ones may have fewer tests; see {@link #scenariosOf}. */
  public int repetitions() {
    return runCounts().headline();
  }

  /** The number of repetitions that have every test. They come first. */
  public int fullRepetitions() {
    return runCounts().others();
  }

  /** Whether a repetition has only the throughput tests. */
  public boolean isOnlyForHeadline(int repetition) {
    return repetition > fullRepetitions() && repetition <= repetitions();
  }

  /** The tests of a repetition, which is counted from 1. */
  public List<Scenario> scenariosOf(int repetition) {
    return isOnlyForHeadline(repetition)
        ? scenarios.stream().filter(Scenario::saturates).toList()
        : scenarios;
  }

  private SizeRuns runCounts() {
    long sizes =
        scenarios.stream().filter(Scenario::saturates).map(Scenario::members).distinct().count();
    return sizeRuns != null && sizes > 1 ? sizeRuns : new SizeRuns(runs, runs);
  }

  /** How many runs of each test may be measured again because the environment spoiled them. */
  public int maxReplacements() {
    return maxReplacements(repetitions());
  }

  /**
   * The limit for a test with this many runs. The loopback driver measures the generator itself.
   */
  public int maxReplacements(int runsPerTest) {
    if (runsPerTest < MIN_RUNS_TO_REPLACE || drivers().contains(DriverKind.LOOPBACK)) {
      return 0;
    }
    return Math.min(
        IntMath.divide(runsPerTest, RUNS_PER_REPLACEMENT, RoundingMode.CEILING),
        RunGoal.MAX_RUNS - runsPerTest);
  }

  /** Returns the worst case: a copy with one extra run for each possible replacement. */
  public Plan withAllReplacements() {
    int more = maxReplacements();
    return copy(
        scenarios,
        Math.min(RunGoal.MAX_RUNS, runs + more),
        security,
        machine,
        sizeRuns == null
            ? null
            : new SizeRuns(
                Math.min(RunGoal.MAX_RUNS, sizeRuns.headline() + more),
                Math.min(RunGoal.MAX_RUNS, sizeRuns.others() + more)),
        codeWarmupLimit);
  }

  public CpuDemand cpuDemand() {
    List<Scenario> saturating = scenarios.stream().filter(Scenario::saturates).toList();
    boolean together = sizes().size() > 1 && saturating.stream().allMatch(Plan::canRunInStep);
    return new CpuDemand(
        machine.cpus(),
        sizes(),
        !saturating.isEmpty(),
        together && machine.pairing() == Pairing.SIMULTANEOUS
            ? Pairing.SIMULTANEOUS
            : Pairing.ALTERNATING);
  }

  /** Loads stay in step only if their lengths are fixed. */
  private static boolean canRunInStep(Scenario scenario) {
    return Stream.of(scenario.warmup(), scenario.measurement())
        .allMatch(
            iterations ->
                iterations.count() == 0 || iterations.length() instanceof IterationLength.Time);
  }

  /**
   * Whether the history is compacted under load: by the members themselves, at an interval, as API
   * servers do, or as an event.
   */
  public boolean compacts() {
    return new EtcdArgs(etcdArgs).compactsAutomatically(etcdEnv)
        || scenarios.stream()
            .anyMatch(test -> test.compaction() != null || test.apiServers().isPresent())
        || source.script().stream()
            .anyMatch(event -> DisturbEvent.parse(event).action() == Action.COMPACT);
  }

  /** The drivers in use, in the order in which they first occur. */
  public List<DriverKind> drivers() {
    return scenarios.stream().map(Scenario::driver).distinct().toList();
  }

  /** The cluster sizes in use, in the order in which they first occur. */
  public List<Integer> sizes() {
    return scenarios.stream().map(Scenario::members).distinct().toList();
  }

  /**
   * Returns a copy for members on dedicated hosts, which need no CPU limits.
   *
   * @param added applies in addition to the profile's security
   */
  public Plan onHosts(EtcdSecurity added) {
    EtcdSecurity both =
        new EtcdSecurity(security.tls() || added.tls(), security.auth() || added.auth());
    return copy(scenarios, runs, both, MemberMachine.SHARED, sizeRuns, codeWarmupLimit);
  }
}
