package org.etcdbench.core.capacity;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.core.load.LoadWatch;
import org.etcdbench.core.plan.StopRules;
import org.etcdbench.core.result.CapacityResult.End;
import org.etcdbench.core.result.CapacityTrial;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.TrialExclusion;
import org.etcdbench.core.result.TrialVerdict;
import org.etcdbench.core.result.derived.Disturbances;
import org.etcdbench.core.run.guard.RunGuards;
import org.etcdbench.core.run.scenario.MeasuredRun;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;

/** Runs the trials of a search sequentially on one cluster. */
final class RateTrials {
  /** Findings that end a search, because further trials would be meaningless. */
  private static final Set<Code> FATAL =
      EnumSet.of(
          Code.MEMBER_LOST,
          Code.WORKER_LOST,
          Code.MEMBER_RESTARTED,
          Code.MEMBERS_CHANGED,
          Code.NO_SPACE,
          Code.QUOTA_NEAR,
          Code.ALARM,
          Code.RUN_FAILED,
          Code.PROMISE_BROKEN,
          Code.CODE_BLOCKED,
          Code.REQUESTS_NOT_AWAITED,
          Code.ASSERTION_FAILED,
          Code.DATA_DIFFERS,
          Code.TIMED_OUT);

  /** The unmeasured load before each trial. */
  static final Duration WARMUP = Duration.ofSeconds(1);

  private final Time time;
  private final Runner runner;
  private final StopRules stopRules;
  private final List<Criterion> criteria;
  private final RecoveryProbe probe;
  private final Duration usual;
  private final CapacityListener listener;
  private final BiConsumer<CapacityTrial, RunResult> keep;
  private final TrialExclusions exclusions = new TrialExclusions();

  /** Executes one run at a given rate. */
  interface Runner {
    /** Returns the scenario for a proposed rate. */
    Scenario scenario(Proposal proposal);

    /** Runs the scenario for the given time, unless the watch stops it sooner. */
    MeasuredRun run(Scenario scenario, Duration longest, LoadWatch watch)
        throws ClusterException, InterruptedException;

    BetweenTrials between();
  }

  /**
   * Creates the trials for an idle cluster.
   *
   * @param usual the probe's median response time on the idle cluster
   * @param keep receives each trial with its run
   */
  RateTrials(
      Time time,
      Runner runner,
      StopRules stopRules,
      List<Criterion> criteria,
      RecoveryProbe probe,
      Duration usual,
      CapacityListener listener,
      BiConsumer<CapacityTrial, RunResult> keep) {
    this.time = time;
    this.runner = runner;
    this.stopRules = stopRules;
    this.criteria = criteria;
    this.probe = probe;
    this.usual = usual;
    this.listener = listener;
    this.keep = keep;
  }

  /**
   * Why the trials ended.
   *
   * @param why a sentence; empty if nothing restricted the search
   */
  record Ended(End end, String why) {}

  /** Runs proposed trials until the search completes or is aborted. */
  Ended run(Search search) throws ClusterException, InterruptedException {
    RateCeiling ceiling = new RateCeiling(search);
    runner.between().referencePerSec();
    for (Optional<Proposal> next = search.next(); next.isPresent(); next = search.next()) {
      long beganNs = time.nanoTime();
      Scenario scenario = runner.scenario(next.get());
      Optional<Proposal> fitted = runner.between().makeRoom().fit(next.get(), scenario, criteria);
      Optional<Ended> ended =
          fitted.isPresent()
              ? execute(fitted.get(), search, ceiling, beganNs)
              : ceiling.withoutRoom(next.get().perSec());
      if (ended.isPresent()) {
        return ended.get();
      }
    }
    return ceiling.conclusion();
  }

  private Optional<Ended> execute(
      Proposal proposal, Search search, RateCeiling ceiling, long beganNs)
      throws ClusterException, InterruptedException {
    listener.trialStarted(proposal, search.bounds());
    ceiling.tried(proposal.perSec());
    Scenario scenario = runner.scenario(proposal);
    TrialWatch watch = new TrialWatch(proposal, criteria);
    // other trials have other rates, so only a compaction can excuse a backlog
    MeasuredRun measured =
        runner
            .run(scenario, proposal.longest(), watch)
            .each(one -> Disturbances.excused(scenario, List.of(one)).get(0));
    Trial trial = watch.trial(measured.fellBehind());
    TrialRun run = new TrialRun(trial, criteria, scenario, measured);
    Optional<TrialExclusion> excluded = exclusions.of(run, watch.aborted());
    Optional<Ended> ended =
        ended(run)
            .or(
                () ->
                    exclusions
                        .generatorLimit()
                        .flatMap(why -> ceiling.generatorLimited(proposal.perSec(), why)));
    boolean counts = excluded.isEmpty() && ended.isEmpty();
    Optional<Duration> recovery = Optional.empty();
    if (trial.overloaded() && ended.isEmpty()) {
      listener.recovering();
      recovery = probe.recover(usual);
      ended = recovery.isEmpty() ? Optional.of(notRecovered(proposal)) : ended;
    }
    Optional<Double> referencePerSec =
        ended.isEmpty() ? runner.between().referencePerSec() : Optional.empty();
    // the table must not show a verdict that the answer ignores
    TrialVerdict verdict = counts ? verdict(search, trial) : TrialVerdict.UNDECIDED;
    CapacityTrial shown =
        run.shown(proposal.reason(), verdict, recovery, excluded, referencePerSec);
    keep.accept(shown, measured.run());
    listener.trialEnded(shown);
    Duration took = Duration.ofNanos(time.nanoTime() - beganNs);
    if (counts) {
      search.ended(
          new Trial(
              trial.perSec(), trial.overloaded(), trial.lateness(), referencePerSec.orElse(null)),
          took);
    } else {
      search.skipped(took);
    }
    return ended;
  }

  private static Ended notRecovered(Proposal proposal) {
    return new Ended(
        End.NOT_RECOVERED,
        String.format(
            Locale.ROOT,
            "the cluster had not recovered one minute after the trial at %.0f requests/s",
            proposal.perSec()));
  }

  private Optional<Ended> ended(TrialRun trial) {
    RunResult run = trial.run();
    if (trial.has(Code.INTERRUPTED)) {
      return Optional.of(new Ended(End.INTERRUPTED, "the search was interrupted"));
    }
    Optional<String> harm = RunGuards.harmToOtherClients(run, stopRules);
    if (harm.isPresent()) {
      return Optional.of(new Ended(End.OTHERS_WAITED, "stopped" + harm.get()));
    }
    return run.findings().stream()
        .filter(finding -> isFatal(finding.code()))
        .findFirst()
        .map(finding -> new Ended(End.FAILED, finding.message()));
  }

  /** Code that does not wait meets no latency target at any rate. */
  private boolean isFatal(Code code) {
    return FATAL.contains(code)
        || (code == Code.CODE_DID_NOT_WAIT
            && criteria.stream().anyMatch(criterion -> criterion.limit().isPresent()));
  }

  /** The trial of a rate check is its only evidence, so it must pass beyond chance. */
  private TrialVerdict verdict(Search search, Trial trial) {
    return search instanceof RateCheck ? trial.verdict(criteria) : trial.outcome(criteria);
  }

  /** Only a long trial would contain the API servers' compaction, and so measure another load. */
  static Search suited(RateSearch search, Scenario test) {
    return test.apiServers().isPresent() ? search.withoutLongTrials() : search;
  }

  /** Returns the scenario that identifies a rate's row, regardless of trial length. */
  static Scenario atRate(Scenario test, double perSec) {
    OpenLoad most = (OpenLoad) test.load();
    OpenLoad load =
        new OpenLoad(most.conns(), new Rate.Constant(perSec), Arrival.POISSON, most.maxInFlight());
    return at(test, load, test.measurement());
  }

  static Scenario at(Scenario test, OpenLoad load, Iterations measurement) {
    return test.with(load, new Iterations(1, new IterationLength.Time(WARMUP)), measurement);
  }
}
