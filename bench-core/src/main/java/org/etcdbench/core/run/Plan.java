package org.etcdbench.core.run;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult.ProfileSource;
import org.etcdbench.core.scenario.CpuDemand;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.MemberMachine;
import org.etcdbench.core.scenario.Pairing;
import org.etcdbench.core.scenario.Scenario;

/**
 * All that one invocation is to run: a profile, read and checked.
 *
 * @param source the profile as it was given
 * @param scenarios the rows, without duplicates, at least one
 * @param runs independent repetitions of each scenario, 1..1000
 * @param etcdVersion version that members of ours must have: a full one or its beginning ({@code
 *     3.5}); empty for any
 * @param etcdArgs further arguments for members of ours
 * @param maxErrorPct share of failed requests, in percent, above which a run is invalid, 0..100
 * @param generatorWarmup for how long the generator itself is warmed before the first run
 * @param iterationLimit an iteration that takes longer is cut off
 * @param security how members of ours are secured
 * @param observe what is observed of the members meanwhile
 * @param stopRules when a load on an existing cluster ends for the sake of its other clients
 * @param machine what each managed member gets of this machine
 * @param freshMembers what managed members are started afresh for
 * @param warmUntilSteady whether the generator's warm-up is over as soon as a request costs no less
 *     than before; {@code generatorWarmup} is the most that it takes then
 * @param forked whether each repetition is to have a process of its own, which is warmed up anew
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
    boolean forked) {

  /** The largest number of runs. */
  public static final int MAX_RUNS = 1000;

  /**
   * What is recorded second by second of a run is held until its end: some 30 MB an hour with seven
   * members.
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
    if (scenarios.isEmpty()) {
      throw new IllegalArgumentException("scenarios must be >= 1, got: 0");
    }
    scenarios.forEach(Plan::requireNotTooLong);
    if (runs < 1 || runs > MAX_RUNS) {
      throw new IllegalArgumentException("runs must be 1.." + MAX_RUNS + ", got: " + runs);
    }
    if (!(maxErrorPct >= 0 && maxErrorPct <= 100)) {
      throw new IllegalArgumentException("max-error-pct must be 0..100, got: " + maxErrorPct);
    }
    if (generatorWarmup.isNegative() || generatorWarmup.compareTo(Durations.LONGEST) > 0) {
      throw new IllegalArgumentException(
          "generator-warmup must be >= 0 and <= "
              + Durations.format(Durations.LONGEST)
              + ", got: "
              + Durations.format(generatorWarmup));
    }
    if (iterationLimit.isNegative()
        || iterationLimit.isZero()
        || iterationLimit.compareTo(Durations.LONGEST) > 0) {
      throw new IllegalArgumentException(
          "iteration-limit must be > 0 and <= "
              + Durations.format(Durations.LONGEST)
              + ", got: "
              + Durations.format(iterationLimit));
    }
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

  /** All of whose repetitions run in this process. */
  public Plan(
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
      boolean warmUntilSteady) {
    this(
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
        false);
  }

  /** With fresh members for each test, and a generator that is warmed up for a fixed time. */
  public Plan(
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
      MemberMachine machine) {
    this(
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
        FreshMembers.TEST,
        false);
  }

  /** Whose managed members share this machine as it is. */
  public Plan(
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
      StopRules stopRules) {
    this(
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
        MemberMachine.SHARED);
  }

  /** Whose load goes on whatever other clients suffer. */
  public Plan(
      ProfileSource source,
      List<Scenario> scenarios,
      int runs,
      String etcdVersion,
      List<String> etcdArgs,
      double maxErrorPct,
      Duration generatorWarmup,
      Duration iterationLimit,
      EtcdSecurity security,
      ObserveSettings observe) {
    this(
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
        StopRules.NEVER);
  }

  /** With members of ours that let everybody in. */
  public Plan(
      ProfileSource source,
      List<Scenario> scenarios,
      int runs,
      String etcdVersion,
      List<String> etcdArgs,
      double maxErrorPct,
      Duration generatorWarmup,
      Duration iterationLimit,
      ObserveSettings observe) {
    this(
        source,
        scenarios,
        runs,
        etcdVersion,
        etcdArgs,
        maxErrorPct,
        generatorWarmup,
        iterationLimit,
        EtcdSecurity.NONE,
        observe);
  }

  /** The same with other scenarios. */
  public Plan with(List<Scenario> others) {
    return new Plan(
        source,
        others,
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
        forked);
  }

  /** How many runs of each test may be measured again because the environment spoiled them. */
  public int maxReplacements() {
    return Replacements.limit(this, runs);
  }

  /** The same with a further run for each possible replacement: the most that it can cost. */
  public Plan withAllReplacements() {
    return new Plan(
        source,
        scenarios,
        runs + maxReplacements(),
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
        forked);
  }

  /** What the plan needs of the machine's CPUs. */
  public CpuDemand cpuDemand() {
    List<Scenario> saturating = scenarios.stream().filter(Scenario::saturates).toList();
    boolean together = sizes().size() > 1 && saturating.stream().allMatch(Plan::canRunInStep);
    return new CpuDemand(
        machine.cpus(),
        sizes(),
        !saturating.isEmpty(),
        together ? machine.pairing() : Pairing.ALTERNATING);
  }

  /**
   * Loads stay in step only if their lengths are fixed, and a user's code may not be thread-safe.
   */
  private static boolean canRunInStep(Scenario scenario) {
    return scenario.driver() != DriverKind.OTHER
        && Stream.of(scenario.warmup(), scenario.measurement())
            .allMatch(
                iterations ->
                    iterations.count() == 0 || iterations.length() instanceof IterationLength.Time);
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
   * The same for members with a host each, which need no share of this machine's CPUs.
   *
   * @param added applies in addition to the profile's security
   */
  public Plan onHosts(EtcdSecurity added) {
    EtcdSecurity both =
        new EtcdSecurity(security.tls() || added.tls(), security.auth() || added.auth());
    return new Plan(
        source,
        scenarios,
        runs,
        etcdVersion,
        etcdArgs,
        maxErrorPct,
        generatorWarmup,
        iterationLimit,
        both,
        observe,
        stopRules,
        MemberMachine.SHARED,
        freshMembers,
        warmUntilSteady,
        forked);
  }
}
