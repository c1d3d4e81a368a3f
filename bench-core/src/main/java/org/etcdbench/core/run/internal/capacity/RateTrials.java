package org.etcdbench.core.run.internal.capacity;

import static org.etcdbench.core.internal.Units.NS_PER_MS;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.etcdbench.core.capacity.Criterion;
import org.etcdbench.core.capacity.Lateness;
import org.etcdbench.core.capacity.Proposal;
import org.etcdbench.core.capacity.RateCheck;
import org.etcdbench.core.capacity.RateSearch;
import org.etcdbench.core.capacity.Search;
import org.etcdbench.core.capacity.Trial;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.load.LoadWatch;
import org.etcdbench.core.result.CapacityResult.End;
import org.etcdbench.core.result.CapacityTrial;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.MachineUse;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.TrialExclusion;
import org.etcdbench.core.result.TrialVerdict;
import org.etcdbench.core.run.CapacityListener;
import org.etcdbench.core.run.StopRules;
import org.etcdbench.core.run.internal.guard.RunGuards;
import org.etcdbench.core.run.internal.scenario.MeasuredRun;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;

/** Runs the trials of a search sequentially on one cluster. */
public final class RateTrials {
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
          Code.ASSERTION_FAILED,
          Code.DATA_DIFFERS,
          Code.TIMED_OUT);

  /** A meaningful p99 needs at least ten requests above it. */
  private static final int MIN_FOR_P99 = 1000;

  private static final Iterations WARMUP =
      new Iterations(1, new IterationLength.Time(Duration.ofSeconds(1)));

  private final Time time;
  private final Runner runner;
  private final StopRules stopRules;
  private final List<Criterion> criteria;
  private final RecoveryProbe probe;
  private final Duration usual;
  private final CapacityListener listener;
  private final BiConsumer<CapacityTrial, RunResult> keep;
  private final TrialExclusions exclusions;

  /** Executes one run at a given rate. */
  public interface Runner {
    /** Returns the scenario for a proposed rate. */
    Scenario scenario(Proposal proposal);

    /** Runs the scenario for the given time, unless the watch stops it sooner. */
    MeasuredRun run(Scenario scenario, Duration longest, LoadWatch watch)
        throws ClusterException, InterruptedException;

    /** See {@link BetweenTrials#run}. */
    Optional<Double> betweenTrials() throws ClusterException, InterruptedException;
  }

  /**
   * Creates the trials for an idle cluster.
   *
   * @param usual the probe's median response time on the idle cluster
   * @param keep receives each trial with its run
   */
  public RateTrials(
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
    this.exclusions = new TrialExclusions(criteria);
  }

  /**
   * Why the trials ended.
   *
   * @param why a sentence; empty if the search completed
   */
  public record Ended(End end, String why) {}

  /** Runs proposed trials until the search completes or is aborted. */
  public Ended run(Search search) throws ClusterException, InterruptedException {
    runner.betweenTrials();
    for (Optional<Proposal> next = search.next(); next.isPresent(); next = search.next()) {
      Optional<Ended> ended = execute(next.get(), search);
      if (ended.isPresent()) {
        return ended.get();
      }
    }
    return new Ended(End.COMPLETE, "");
  }

  private Optional<Ended> execute(Proposal proposal, Search search)
      throws ClusterException, InterruptedException {
    listener.trialStarted(proposal, search.bounds());
    long beganNs = time.nanoTime();
    Scenario scenario = runner.scenario(proposal);
    TrialWatch watch = new TrialWatch(proposal, criteria);
    MeasuredRun measured = runner.run(scenario, proposal.longest(), watch);
    RunResult run = measured.run();
    Trial trial = watch.trial(measured.fellBehind());
    Optional<TrialExclusion> excluded = exclusions.of(trial, measured, watch.aborted());
    Optional<Duration> recovery = Optional.empty();
    Optional<Ended> ended = ended(run);
    if (trial.overloaded() && ended.isEmpty()) {
      listener.recovering();
      recovery = probe.recover(usual);
      if (recovery.isEmpty()) {
        ended =
            Optional.of(
                new Ended(
                    End.NOT_RECOVERED,
                    String.format(
                        Locale.ROOT,
                        "the cluster had not recovered one minute after the trial at %.0f requests/s",
                        proposal.perSec())));
      }
    }
    if (ended.isEmpty()) {
      trial =
          new Trial(
              trial.perSec(),
              trial.overloaded(),
              trial.lateness(),
              runner.betweenTrials().orElse(null));
    }
    boolean counts =
        excluded.isEmpty() && ended.filter(it -> it.end() != End.NOT_RECOVERED).isEmpty();
    // the table must not show a verdict that the answer ignores
    TrialVerdict verdict = counts ? verdict(search, trial) : TrialVerdict.UNDECIDED;
    CapacityTrial shown = shown(proposal, trial, verdict, run, recovery, excluded);
    keep.accept(shown, run);
    listener.trialEnded(shown);
    Duration took = Duration.ofNanos(time.nanoTime() - beganNs);
    if (counts) {
      search.ended(trial, took);
    } else {
      search.skipped(took);
    }
    return ended;
  }

  private Optional<Ended> ended(RunResult run) {
    if (TrialExclusions.has(run, Code.INTERRUPTED)) {
      return Optional.of(new Ended(End.INTERRUPTED, "the search was interrupted"));
    }
    Optional<String> harm = RunGuards.harmToOtherClients(run, stopRules);
    if (harm.isPresent()) {
      return Optional.of(new Ended(End.OTHERS_WAITED, "stopped" + harm.get()));
    }
    Optional<Finding> fatal =
        run.findings().stream().filter(finding -> FATAL.contains(finding.code())).findFirst();
    if (fatal.isPresent()) {
      return Optional.of(new Ended(End.FAILED, fatal.get().message()));
    }
    return exclusions.generatorLimit().map(why -> new Ended(End.GENERATOR, why));
  }

  private CapacityTrial shown(
      Proposal proposal,
      Trial trial,
      TrialVerdict verdict,
      RunResult run,
      Optional<Duration> recovery,
      Optional<TrialExclusion> excluded) {
    Lateness worst = trial.lateness().get(trial.worst(criteria));
    Latency ok = run.ok();
    double seconds =
        run.measured().stream().mapToLong(iteration -> iteration.windowNs()).sum() / 1e9;
    return new CapacityTrial(
        proposal.perSec(),
        run.run(),
        proposal.reason(),
        verdict,
        trial.overloaded(),
        seconds,
        100 * worst.share(),
        worst.episodes(),
        ok.count() == 0 ? null : ok.percentileNs(50) / NS_PER_MS,
        ok.count() < MIN_FOR_P99 ? null : ok.percentileNs(99) / NS_PER_MS,
        recovery.map(took -> took.toMillis() / 1e3).orElse(null),
        excluded.orElse(null),
        stealPct(run).orElse(null),
        trial.referencePerSec());
  }

  /** The trial of a rate check is its only evidence, so it must pass beyond chance. */
  private TrialVerdict verdict(Search search, Trial trial) {
    return search instanceof RateCheck ? trial.verdict(criteria) : trial.outcome(criteria);
  }

  private static Optional<Double> stealPct(RunResult run) {
    return run.observations()
        .filter(observed -> !observed.here().isEmpty())
        .map(Observations::machine)
        .map(MachineUse::stolenPct);
  }

  /** Only a long trial would contain the API servers' compaction, and so measure another load. */
  public static Search suited(RateSearch search, Scenario test) {
    return test.apiServers().isPresent() ? search.withoutLongTrials() : search;
  }

  /** Returns the scenario that identifies a rate's row, regardless of trial length. */
  public static Scenario atRate(Scenario test, double perSec) {
    OpenLoad most = (OpenLoad) test.load();
    OpenLoad load =
        new OpenLoad(most.conns(), new Rate.Constant(perSec), Arrival.POISSON, most.maxInFlight());
    return at(test, load, test.measurement());
  }

  public static Scenario at(Scenario test, OpenLoad load, Iterations measurement) {
    return test.with(load, WARMUP, measurement);
  }
}
