package org.etcdbench.core.capacity;

import java.util.HashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.TrialExclusion;
import org.etcdbench.core.result.TrialVerdict;
import org.etcdbench.core.result.derived.Backlog;

/** Decides which missed trials of one search say nothing about the cluster's capacity. */
final class TrialExclusions {
  /** A pause of the whole machine can delay the generator once or twice, but not every time. */
  private static final int DELAYED_IN_A_ROW = 3;

  private final Set<Double> ratesWithElection = new HashSet<>();
  private int delayed;
  private Optional<String> generatorLimit = Optional.empty();

  /**
   * Why the trial that has just ended does not count; empty if it does.
   *
   * @param aborted see {@link TrialWatch#aborted}
   */
  Optional<TrialExclusion> of(TrialRun ended, boolean aborted) {
    Trial trial = ended.trial();
    TrialVerdict verdict = trial.outcome(ended.criteria());
    generatorLimit = verdict == TrialVerdict.HOLDS ? Optional.empty() : ended.generatorSaturation();
    boolean generatorMissed =
        ended.missed() && !clusterFellBehind(ended) && ended.passesWithoutGenerator();
    delayed = generatorMissed ? delayed + 1 : 0;
    if (generatorLimit.isEmpty() && delayed >= DELAYED_IN_A_ROW) {
      generatorLimit =
          Optional.of(
              String.format(
                  Locale.ROOT,
                  "%d trials in a row missed the target only because of the generator's own delays",
                  delayed));
    }
    if (generatorLimit.isPresent() || delayed > 0) {
      return Optional.of(TrialExclusion.GENERATOR);
    }
    boolean election = ended.has(Finding.Code.LEADER_CHANGED);
    boolean harmful = aborted || ended.has(Finding.Code.OVERLOADED);
    // an election that recurs at a rate is an effect of that rate
    return election
            && !harmful
            && verdict != TrialVerdict.HOLDS
            && ratesWithElection.add(trial.perSec())
        ? Optional.of(TrialExclusion.LEADER_CHANGED)
        : Optional.empty();
  }

  /** Why the generator cannot test the rate of the last trial; empty if it can. */
  Optional<String> generatorLimit() {
    return generatorLimit;
  }

  /** A generator that falls behind delays the events of its writes too. */
  private static boolean clusterFellBehind(TrialRun ended) {
    RunResult run = ended.run();
    return ended.has(Finding.Code.OVERLOADED)
        || (run.fellBehind()
            ? Backlog.clusterFellBehind(run.measured())
            : ended.measured().fellBehind());
  }
}
