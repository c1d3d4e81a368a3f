package org.etcdbench.cli;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.core.capacity.Criterion;
import org.etcdbench.core.capacity.Effort;
import org.etcdbench.core.capacity.RateSearch;
import org.etcdbench.core.run.CapacityPlan;
import org.etcdbench.core.run.Plan;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Slo;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say what is searched, and how far a search may go. */
final class CapacityOptions {
  private static final String AT_LEAST = "--at-least";
  private static final String MAX_RATE = "--max-rate";

  /** More than a generator sends; whoever reaches it has found no limit. */
  private static final double MOST_PER_SEC = 200_000;

  private static final int LEAST_IN_FLIGHT = 2000;

  @Option(
      names = AT_LEAST,
      paramLabel = "RATE",
      description =
          "Ask only whether this many requests/s hold: exits with 0 if so, with 10 if not, with 11 if"
              + " that cannot be told.")
  private @Nullable Double atLeast;

  @Option(
      names = MAX_RATE,
      paramLabel = "RATE",
      description = "Never send more requests/s than this. With --endpoints it must be given.")
  private @Nullable Double maxRate;

  @Option(
      names = "--quick",
      description = "Take 3 minutes for each test and size, not 15; the answer is not confirmed.")
  private boolean quick;

  @Option(
      names = "--thorough",
      description = "Search five times from the beginning, to say how much the answer varies.")
  private boolean thorough;

  /** Checks what picocli cannot. */
  void check(boolean existing) {
    if (quick && thorough) {
      throw new UsageException("--quick and --thorough exclude each other");
    }
    checkRate(AT_LEAST, atLeast);
    checkRate(MAX_RATE, maxRate);
    if (atLeast != null && maxRate != null && atLeast > maxRate) {
      throw new UsageException(
          String.format(
              Locale.ROOT,
              "--at-least %.0f is more than --max-rate %.0f allows",
              atLeast,
              maxRate));
    }
    if (existing && atLeast == null && maxRate == null) {
      throw new UsageException(
          "say how many requests/s an existing cluster may get at the most, like --max-rate 2000:"
              + " a search goes on until the cluster is too slow, for its other clients too");
    }
  }

  private static void checkRate(String option, @Nullable Double rate) {
    if (rate != null && !(rate >= 1 && rate <= MOST_PER_SEC)) {
      throw new UsageException(
          String.format(
              Locale.ROOT, "%s must be 1..%.0f requests/s, got: %s", option, MOST_PER_SEC, rate));
    }
  }

  /** How exact the answer is to be. */
  Effort effort() {
    return quick ? Effort.QUICK : thorough ? Effort.THOROUGH : Effort.STANDARD;
  }

  /** The highest rate that may be sent. */
  double mostPerSec() {
    Double asked = atLeast;
    Double most = maxRate == null ? asked : maxRate;
    return most == null ? MOST_PER_SEC : most;
  }

  /**
   * The searches that a profile's tests call for. Tests that differ in their load alone are one.
   *
   * @throws UsageException if a target is missing, or cannot be searched for
   */
  CapacityPlan plan(Plan profile) {
    List<Slo> targets = profile.source().objectives();
    if (targets.isEmpty()) {
      throw new UsageException(
          "say which target is to hold, like --slo 'put.p99<20ms'; it may be repeated");
    }
    List<Criterion> criteria =
        Options.read(SloOption.NAME, () -> targets.stream().map(Criterion::of).toList());
    List<Operation> operations =
        profile.scenarios().stream()
            .flatMap(scenario -> test(scenario, 1).operations().stream())
            .distinct()
            .toList();
    for (Slo target : targets) {
      checkOperation(target, operations);
    }
    checkRequests(criteria);
    Map<List<Object>, Integer> conns = new LinkedHashMap<>();
    Map<List<Object>, Scenario> tests = new LinkedHashMap<>();
    for (Scenario scenario : profile.scenarios()) {
      if (targets.stream()
          .anyMatch(
              slo -> slo.only().stream().allMatch(test(scenario, 1).operations()::contains))) {
        if (scenario.operation().waitsForLeases()) {
          throw new UsageException(
              scenario.operation().label()
                  + " takes as long as leases last, at whatever rate: measure it with run");
        }
        List<Object> key = withoutLoad(scenario);
        conns.merge(key, scenario.load().conns(), Math::max);
        tests.putIfAbsent(key, scenario);
      }
    }
    List<Scenario> searched = new ArrayList<>();
    tests.forEach((key, scenario) -> searched.add(test(scenario, conns.getOrDefault(key, 1))));
    return new CapacityPlan(with(profile, searched), targets, effort(), atLeast);
  }

  private static void checkOperation(Slo target, List<Operation> operations) {
    Optional<Operation> only = target.only();
    if (only.isPresent() && !operations.contains(only.get())) {
      throw new UsageException(
          SloOption.NAME
              + " "
              + target.text()
              + ": the profile has no "
              + only.get().label()
              + ", only "
              + String.join(", ", operations.stream().map(Operation::label).toList()));
    }
  }

  /** A quantile needs requests beyond it. */
  private void checkRequests(List<Criterion> criteria) {
    Duration longest = atLeast == null ? effort().longestTrial() : effort().confirmation();
    for (Criterion criterion : criteria) {
      double least = RateSearch.leastPerSec(List.of(criterion), longest);
      if (mostPerSec() < least) {
        throw new UsageException(
            String.format(
                Locale.ROOT,
                "%s %s needs %,d requests to be known, so at least %.0f/s in a trial of %d s; %.0f/s"
                    + " are allowed: raise that, or take a lower quantile",
                SloOption.NAME,
                criterion.slo().text(),
                criterion.leastRequests(),
                least,
                longest.toSeconds(),
                mostPerSec()));
      }
    }
  }

  private static List<Object> withoutLoad(Scenario scenario) {
    return List.of(
        scenario.members(),
        scenario.driver(),
        scenario.operation(),
        scenario.readConsistency(),
        scenario.listed(),
        scenario.mixed(),
        scenario.leases(),
        scenario.watched(),
        scenario.target(),
        scenario.data());
  }

  /** Its rate is the highest allowed, and its time that of a whole search. */
  private Scenario test(Scenario scenario, int conns) {
    return scenario.with(
        new OpenLoad(
            conns,
            new Rate.Constant(mostPerSec()),
            Arrival.POISSON,
            Math.max(LEAST_IN_FLIGHT, conns)),
        new Iterations(0, new IterationLength.Time(Duration.ofSeconds(1))),
        new Iterations(1, new IterationLength.Time(effort().budget())));
  }

  private static Plan with(Plan profile, List<Scenario> tests) {
    return new Plan(
        profile.source(),
        tests,
        1,
        profile.etcdVersion(),
        profile.etcdArgs(),
        profile.maxErrorPct(),
        profile.generatorWarmup(),
        profile.iterationLimit(),
        profile.security(),
        profile.observe(),
        profile.stopRules(),
        profile.machine(),
        profile.freshMembers(),
        profile.warmUntilSteady());
  }
}
