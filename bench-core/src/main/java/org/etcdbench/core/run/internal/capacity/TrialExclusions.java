package org.etcdbench.core.run.internal.capacity;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.etcdbench.core.capacity.Criterion;
import org.etcdbench.core.capacity.Trial;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.TrialExclusion;
import org.etcdbench.core.result.TrialVerdict;
import org.etcdbench.core.result.internal.Backlog;
import org.etcdbench.core.run.internal.scenario.MeasuredRun;
import org.etcdbench.core.verdict.GeneratorInfluence;

/** Decides which missed trials of one search say nothing about the cluster's capacity. */
final class TrialExclusions {
  /** A pause of the whole machine can delay the generator once or twice, but not every time. */
  private static final int DELAYED_IN_A_ROW = 3;

  private final List<Criterion> criteria;
  private final Set<Double> ratesWithElection = new HashSet<>();
  private int delayed;
  private Optional<String> generatorLimit = Optional.empty();

  TrialExclusions(List<Criterion> criteria) {
    this.criteria = criteria;
  }

  /**
   * Why the trial that has just ended does not count; empty if it does.
   *
   * @param aborted see {@link TrialWatch#aborted}
   */
  Optional<TrialExclusion> of(Trial trial, MeasuredRun measured, boolean aborted) {
    RunResult run = measured.run();
    TrialVerdict verdict = trial.outcome(criteria);
    if (verdict != TrialVerdict.HOLDS) {
      generatorLimit = GeneratorInfluence.saturation(run);
    }
    delayed =
        verdict == TrialVerdict.FAILS
                && !clusterFellBehind(measured)
                && passesWithoutStartDelay(trial, run)
            ? delayed + 1
            : 0;
    if (generatorLimit.isEmpty() && delayed >= DELAYED_IN_A_ROW) {
      generatorLimit =
          Optional.of(
              String.format(
                  Locale.ROOT,
                  "at %,.0f requests/s, %d trials in a row missed the target only because the generator sent requests late",
                  trial.perSec(),
                  delayed));
    }
    if (generatorLimit.isPresent() || delayed > 0) {
      return Optional.of(TrialExclusion.GENERATOR);
    }
    boolean election = has(run, Finding.Code.LEADER_CHANGED);
    boolean harmful = aborted || has(run, Finding.Code.OVERLOADED);
    // an election that recurs at a rate is an effect of that rate
    return election
            && !harmful
            && verdict != TrialVerdict.HOLDS
            && ratesWithElection.add(trial.perSec())
        ? Optional.of(TrialExclusion.LEADER_CHANGED)
        : Optional.empty();
  }

  /** Why the generator cannot test higher rates; empty while it can. */
  Optional<String> generatorLimit() {
    return generatorLimit;
  }

  /** A generator that falls behind delays the events of its writes too. */
  private static boolean clusterFellBehind(MeasuredRun measured) {
    RunResult run = measured.run();
    return has(run, Finding.Code.OVERLOADED)
        || (run.fellBehind() ? Backlog.clusterFellBehind(run.measured()) : measured.fellBehind());
  }

  private boolean passesWithoutStartDelay(Trial trial, RunResult run) {
    return IntStream.range(0, criteria.size())
        .allMatch(
            i -> {
              Criterion criterion = criteria.get(i);
              double anyway =
                  criterion
                      .limit()
                      .map(limit -> GeneratorInfluence.shareLateAnyway(run, limit))
                      .orElse(1.0);
              return trial.lateness().get(i).share() * anyway <= criterion.allowedShare();
            });
  }

  static boolean has(RunResult run, Finding.Code code) {
    return run.findings().stream().anyMatch(finding -> finding.code() == code);
  }
}
