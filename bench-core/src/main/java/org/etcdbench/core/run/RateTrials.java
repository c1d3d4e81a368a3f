package org.etcdbench.core.run;

import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.etcdbench.core.capacity.Criterion;
import org.etcdbench.core.capacity.Lateness;
import org.etcdbench.core.capacity.Proposal;
import org.etcdbench.core.capacity.Search;
import org.etcdbench.core.capacity.Trial;
import org.etcdbench.core.capacity.TrialRule;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.load.LoadWatch;
import org.etcdbench.core.result.CapacityResult.End;
import org.etcdbench.core.result.CapacityTrial;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.TrialVerdict;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.verdict.GeneratorChecks;

/** Carries out the trials of a search, one after the other, on one cluster. */
final class RateTrials {
  /** After these no further trial would show anything of the load. */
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
          Code.DATA_DIFFERS,
          Code.TIMED_OUT);

  private static final double NS_PER_MS = 1e6;

  /** A 99th percentile with fewer than ten requests beyond it is one of these. */
  private static final int LEAST_FOR_P99 = 1000;

  private final Time time;
  private final Runner runner;
  private final StopRules stopRules;
  private final List<Criterion> criteria;
  private final Trickle trickle;
  private final Duration usual;
  private final CapacityListener listener;
  private final BiConsumer<CapacityTrial, RunResult> keep;
  private final Map<Double, Integer> excused = new HashMap<>();

  /** Carries out one run at a rate. */
  interface Runner {
    /** The row of this rate. */
    Scenario scenario(Proposal proposal);

    /** One run in a row, which lasts so long unless the watch ends it. */
    RunResult run(Scenario scenario, Duration longest, LoadWatch watch)
        throws ClusterException, InterruptedException;
  }

  /**
   * Trials on a cluster that is as fast as usual.
   *
   * @param usual median response time of a trickle
   * @param keep is given each trial with its run
   */
  RateTrials(
      Time time,
      Runner runner,
      StopRules stopRules,
      List<Criterion> criteria,
      Trickle trickle,
      Duration usual,
      CapacityListener listener,
      BiConsumer<CapacityTrial, RunResult> keep) {
    this.time = time;
    this.runner = runner;
    this.stopRules = stopRules;
    this.criteria = criteria;
    this.trickle = trickle;
    this.usual = usual;
    this.listener = listener;
    this.keep = keep;
  }

  /**
   * Why the trials ended.
   *
   * @param why as a sentence; empty if the search knew enough
   */
  record Ended(End end, String why) {}

  /** Carries out what the search proposes until it proposes nothing more, or something ends it. */
  Ended run(Search search) throws ClusterException, InterruptedException {
    for (Optional<Proposal> next = search.next(); next.isPresent(); next = search.next()) {
      Optional<Ended> ended = carryOut(next.get(), search);
      if (ended.isPresent()) {
        return ended.get();
      }
    }
    return new Ended(End.COMPLETE, "");
  }

  private Optional<Ended> carryOut(Proposal proposal, Search search)
      throws ClusterException, InterruptedException {
    listener.trialStarted(proposal, search.bounds());
    long beganNs = time.nanoTime();
    Scenario scenario = runner.scenario(proposal);
    TrialWatch watch = new TrialWatch(proposal, criteria);
    RunResult run = runner.run(scenario, proposal.longest(), watch);
    Trial trial = watch.trial(has(run, Code.OVERLOADED));
    Optional<Duration> recovery = Optional.empty();
    Optional<Ended> ended = ended(scenario, run, trial);
    if (trial.overloaded() && ended.isEmpty()) {
      listener.recovering();
      recovery = trickle.recover(usual);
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
    CapacityTrial shown = shown(proposal, trial, run, recovery);
    keep.accept(shown, run);
    listener.trialEnded(shown);
    if (ended.filter(it -> it.end() != End.NOT_RECOVERED).isEmpty() && !leaderChanged(run, trial)) {
      search.ended(trial, Duration.ofNanos(time.nanoTime() - beganNs));
    }
    return ended;
  }

  /** An election says little of a rate, unless it happens there every time. */
  private boolean leaderChanged(RunResult run, Trial trial) {
    return has(run, Code.LEADER_CHANGED)
        && !trial.overloaded()
        && verdict(trial) != TrialVerdict.HOLDS
        && excused.merge(trial.perSec(), 1, Integer::sum) == 1;
  }

  private Optional<Ended> ended(Scenario scenario, RunResult run, Trial trial) {
    if (has(run, Code.INTERRUPTED)) {
      return Optional.of(new Ended(End.INTERRUPTED, "the search was interrupted"));
    }
    Optional<String> suffered = RunGuards.harmToOtherClients(run, stopRules);
    if (suffered.isPresent()) {
      return Optional.of(new Ended(End.OTHERS_WAITED, "stopped" + suffered.get()));
    }
    Optional<Finding> fatal =
        run.findings().stream().filter(finding -> FATAL.contains(finding.code())).findFirst();
    if (fatal.isPresent()) {
      return Optional.of(new Ended(End.FAILED, fatal.get().message()));
    }
    if (verdict(trial) == TrialVerdict.HOLDS) {
      return Optional.empty();
    }
    ScenarioResult row = new ScenarioResult(scenario, List.of(run), new Verdict(List.of()));
    return GeneratorChecks.of(row).stream()
        .filter(finding -> finding.code() == Code.GENERATOR_LIMITED)
        .findFirst()
        .map(finding -> new Ended(End.GENERATOR, finding.message()));
  }

  private static boolean has(RunResult run, Code code) {
    return run.findings().stream().anyMatch(finding -> finding.code() == code);
  }

  private TrialVerdict verdict(Trial trial) {
    return trial.overloaded() ? TrialVerdict.FAILS : TrialRule.verdict(criteria, trial.lateness());
  }

  private CapacityTrial shown(
      Proposal proposal, Trial trial, RunResult run, Optional<Duration> recovery) {
    Lateness worst = worst(trial);
    Latency ok = run.ok();
    double seconds =
        run.measured().stream().mapToLong(iteration -> iteration.windowNs()).sum() / 1e9;
    return new CapacityTrial(
        proposal.perSec(),
        run.run(),
        proposal.reason(),
        verdict(trial),
        trial.overloaded(),
        seconds,
        100 * worst.share(),
        worst.episodes(),
        ok.count() == 0 ? null : ok.percentileNs(50) / NS_PER_MS,
        ok.count() < LEAST_FOR_P99 ? null : ok.percentileNs(99) / NS_PER_MS,
        recovery.map(took -> took.toMillis() / 1e3).orElse(null));
  }

  /** Of the criterion that is nearest to be missed, or farthest beyond. */
  private Lateness worst(Trial trial) {
    Lateness worst = Lateness.NONE;
    double most = -1;
    for (int i = 0; i < criteria.size(); i++) {
      Lateness seen = trial.lateness().get(i);
      double used = seen.share() / criteria.get(i).allowedShare();
      if (used > most) {
        most = used;
        worst = seen;
      }
    }
    return worst;
  }
}
