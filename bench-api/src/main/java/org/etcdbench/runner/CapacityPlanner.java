package org.etcdbench.runner;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.capacity.CapacityBenchmark;
import org.etcdbench.core.capacity.CapacityPlan;
import org.etcdbench.core.capacity.Criterion;
import org.etcdbench.core.capacity.RateSearch;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.run.benchmark.Estimate;
import org.etcdbench.core.run.benchmark.LoadFootprint;
import org.etcdbench.core.scenario.ApiServers;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.scenario.SteadyLoads;
import org.etcdbench.core.scenario.setting.Settings;
import org.jspecify.annotations.Nullable;

/** Turns the tests of a profile into capacity searches. */
record CapacityPlanner(Experiment.Capacity asked) {

  private static final String SLO = "--slo";

  /** Exceeds what one generator can send; a search that reaches it has found no limit. */
  private static final double MAX_PER_SEC = 200_000;

  private static final int DEFAULT_IN_FLIGHT = 2000;

  /** The time to start members and measure their idle latency. */
  private static final Duration OVERHEAD = Duration.ofSeconds(20);

  CapacityPlanner {
    Double atLeast = asked.atLeastPerSec();
    Double most = asked.maxPerSec();
    checkRate("--at-least", atLeast);
    checkRate("--max-rate", most);
    if (atLeast != null && most != null && atLeast > most) {
      throw new RunRefusedException(
          String.format(Locale.ROOT, "--at-least %.0f exceeds --max-rate %.0f", atLeast, most));
    }
  }

  Planned plan(Planning planning) throws InterruptedException {
    RunProfile given = planning.profile();
    // a search has no clients, so they must not limit its connections
    RunProfile profile =
        given.sets(Settings.CONNS) ? given.withDefault(Settings.IDLE_CONNS, true) : given;
    Plan stated = planning.read(profile);
    List<String> warnings = new ArrayList<>();
    CapacityPlan search =
        RunRefusedException.checked(
            () -> searches(stated, InFlightLimits.of(profile), warnings::add));
    Plan plan = search.plan();
    Plan most = atMost(search);
    return planning.checked(
        new Planned(
            List.of(new Job(plan.source().name() + "-capacity", plan, planning.options().site())),
            expected(search),
            planning.notice(
                most,
                LoadFootprint.ofSearches(most, asked.effort().budget()),
                notice -> notice.ofSearches(search)),
            warnings,
            // the user has stated the highest rate
            Excess.beyondStatedLoad(HeavyLoad.inTurn(most, List.of())),
            (sessions, listener) ->
                List.of(
                    new CapacityBenchmark(search, sessions.get(0), listener.searches()).run())));
  }

  private static void checkRate(String option, @Nullable Double rate) {
    if (rate != null && !(rate >= 1 && rate <= MAX_PER_SEC)) {
      throw new RunRefusedException(
          String.format(
              Locale.ROOT, "%s must be 1..%.0f requests/s, got: %s", option, MAX_PER_SEC, rate));
    }
  }

  private double mostPerSec() {
    Double stated = asked.maxPerSec() != null ? asked.maxPerSec() : asked.atLeastPerSec();
    return stated != null ? stated : MAX_PER_SEC;
  }

  /** How long all searches take; an upper bound unless one rate is checked. */
  Duration expected(CapacityPlan search) {
    Duration each =
        search.asked().isPresent() ? asked.effort().confirmation() : asked.effort().budget();
    return search.plan().scenarios().stream()
        .map(test -> each.plus(OVERHEAD).plus(Estimate.ofRestore(test)))
        .reduce(Duration.ZERO, Duration::plus)
        .multipliedBy(asked.effort().repetitions())
        .plus(Estimate.ofDatabases(search.plan()));
  }

  /** A plan that sends at least as much as the searches, whose last trial may exceed the budget. */
  Plan atMost(CapacityPlan search) {
    Iterations longest =
        new Iterations(
            1,
            new IterationLength.Time(
                asked.effort().budget().plus(asked.effort().longestTrial()).plus(OVERHEAD)));
    return with(
        search.plan(),
        search.plan().scenarios().stream()
            .map(test -> test.with(test.load(), test.warmup(), longest))
            .toList(),
        asked.effort().repetitions());
  }

  private static List<Criterion> criteria(List<Slo> targets) {
    try {
      return targets.stream().map(Criterion::of).toList();
    } catch (IllegalArgumentException e) {
      throw new RunRefusedException(SLO + ": " + e.getMessage());
    }
  }

  /**
   * Plans one search per test, merging tests that differ only in load.
   *
   * @throws RunRefusedException if a target is missing, or cannot be searched for
   */
  CapacityPlan searches(Plan phased, InFlightLimits limits, Consumer<String> warnings) {
    Plan profile =
        phased.with(phased.scenarios().stream().map(SteadyLoads::heaviestPhase).toList());
    boolean kubernetes =
        profile.scenarios().stream().allMatch(test -> test.apiServers().isPresent());
    List<Slo> targets =
        profile.source().objectives().isEmpty() && kubernetes
            ? List.of(ApiServers.SUSTAINED_TARGET)
            : profile.source().objectives();
    if (targets.isEmpty()) {
      throw new RunRefusedException("specify at least one target, such as --slo 'put.p99<20ms'");
    }
    List<Criterion> criteria = criteria(targets);
    List<Scenario> all = profile.scenarios().stream().map(this::withoutLoad).toList();
    targets.forEach(target -> checkOperation(target, all));
    checkRequests(criteria);
    Map<Scenario, List<Scenario>> tests = new LinkedHashMap<>();
    for (Scenario scenario : profile.scenarios()) {
      if (targets.stream().anyMatch(slo -> slo.concerns(withoutLoad(scenario)))) {
        if (scenario.operation().waitsForLeases()) {
          throw new RunRefusedException(
              scenario.operation().label()
                  + " has no capacity to search for, because its duration depends on the lease TTL and not on the rate; use the run command instead");
        }
        tests.computeIfAbsent(withoutLoad(scenario), first -> new ArrayList<>()).add(scenario);
      }
    }
    List<Scenario> searched =
        tests.values().stream().map(alike -> merged(alike, limits, warnings)).toList();
    return new CapacityPlan(
        with(profile, searched, 1), targets, asked.effort(), asked.atLeastPerSec());
  }

  private static void checkOperation(Slo target, List<Scenario> tests) {
    if (tests.stream().noneMatch(target::concerns)) {
      throw new RunRefusedException(
          SLO
              + " "
              + target.text()
              + ": the profile has no "
              + Objects.requireNonNullElseGet(
                  target.test(), () -> target.only().orElseThrow().label())
              + ", only "
              + tests.stream()
                  .flatMap(
                      test ->
                          test.custom()
                              ? Stream.of(test.name())
                              : test.operations().stream().map(Operation::label))
                  .distinct()
                  .collect(Collectors.joining(", ")));
    }
  }

  /** Refuses a rate limit that yields too few requests to measure a target's percentile. */
  private void checkRequests(List<Criterion> criteria) {
    Duration longest =
        asked.atLeastPerSec() == null
            ? asked.effort().longestTrial()
            : asked.effort().confirmation();
    for (Criterion criterion : criteria) {
      double least = RateSearch.leastPerSec(List.of(criterion), longest);
      if (mostPerSec() < least) {
        throw new RunRefusedException(
            String.format(
                Locale.ROOT,
                "%s %s requires %,d requests, or at least %.0f/s in a trial of %d s, but the rate is limited to %.0f/s; raise the limit or use a lower percentile",
                SLO,
                criterion.slo().text(),
                criterion.leastRequests(),
                least,
                longest.toSeconds(),
                mostPerSec()));
      }
    }
  }

  /** Returns a value that is equal for the tests that share a search. */
  private Scenario withoutLoad(Scenario scenario) {
    // the timeout is not part of the ID, so two searches could not differ only in it
    return ScenarioBuilder.copyOf(test(scenario, 1, 1)).timeout(Durations.LONGEST).build();
  }

  /** Returns the search for tests that differ only in load, with the largest of their limits. */
  private Scenario merged(List<Scenario> alike, InFlightLimits limits, Consumer<String> warnings) {
    int conns = alike.stream().mapToInt(test -> test.load().conns()).max().orElseThrow();
    Optional<Integer> stated =
        alike.stream().flatMap(test -> limits.of(test).stream()).max(Integer::compare);
    stated
        .filter(limit -> limit < conns)
        .map(
            limit ->
                "max-in-flight is raised from "
                    + limit
                    + " to "
                    + conns
                    + ", which is one request for each connection; to keep it, set conns to at most "
                    + limit)
        .ifPresent(warnings);
    return test(alike.get(0), conns, stated.orElse(DEFAULT_IN_FLIGHT));
  }

  /** Returns the scenario with the maximum rate and the duration of a whole search. */
  private Scenario test(Scenario scenario, int conns, int maxInFlight) {
    return scenario.with(
        new OpenLoad(
            conns, new Rate.Constant(mostPerSec()), Arrival.POISSON, Math.max(maxInFlight, conns)),
        new Iterations(0, new IterationLength.Time(Duration.ofSeconds(1))),
        new Iterations(1, new IterationLength.Time(asked.effort().budget())));
  }

  private static Plan with(Plan profile, List<Scenario> tests, int runs) {
    return new Plan(
        profile.source(),
        tests,
        runs,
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
        profile.warmUntilSteady(),
        // each trial depends on the previous ones, so a search stays in one process
        /* forked= */ false,
        profile.etcdEnv(),
        null,
        profile.codeWarmupLimit());
  }
}
