package org.etcdbench.core.capacity;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.etcdbench.core.result.TrialReason;

/**
 * Checks a single rate with one trial, and a second if the first fails. On a shared cluster, tries
 * lower rates first and stops if one fails.
 */
final class RateCheck implements Search {
  private static final Duration STEP = Duration.ofSeconds(10);

  private final double perSec;
  private final Effort effort;
  private final Assessment assessment;
  private final List<Double> steps = new ArrayList<>();
  private final TreeMap<Double, RateEvidence> tried = new TreeMap<>();

  /**
   * Creates a check.
   *
   * @param fromBelow whether to try a quarter and half of the rate first
   */
  RateCheck(Effort effort, List<Criterion> criteria, double perSec, boolean fromBelow) {
    this.effort = effort;
    this.perSec = perSec;
    this.assessment = new Assessment(List.copyOf(criteria));
    if (fromBelow) {
      steps.add(perSec / 4);
      steps.add(perSec / 2);
    }
  }

  @Override
  public Optional<Proposal> next() {
    Bounds now = bounds();
    if (now.upper().filter(fails -> fails.perSec() < perSec).isPresent()) {
      return Optional.empty();
    }
    if (!steps.isEmpty()) {
      return Optional.of(new Proposal(steps.get(0), STEP, STEP, TrialReason.FIRST));
    }
    RateEvidence seen = tried.get(perSec);
    if (seen == null) {
      return trial(TrialReason.ASKED);
    }
    boolean failedOnce = seen.trials() == 1 && now.upper().isPresent();
    if (failedOnce) {
      return trial(TrialReason.FAILED_ONCE);
    }
    return now.upper().isEmpty() && seen.overloads() == 0 ? remainder(seen) : Optional.empty();
  }

  /** Trials that were shortened, as for a database's quota, add up to the usual length. */
  private Optional<Proposal> remainder(RateEvidence seen) {
    Duration done = Duration.ofSeconds(Math.round(seen.seconds()));
    Duration missing = effort.confirmation().dividedBy(2).minus(done);
    return done.isZero() || missing.compareTo(STEP) < 0
        ? Optional.empty()
        : Optional.of(
            new Proposal(perSec, missing, effort.confirmation().minus(done), TrialReason.LONGER));
  }

  private Optional<Proposal> trial(TrialReason reason) {
    Duration longest = effort.confirmation();
    return Optional.of(new Proposal(perSec, longest.dividedBy(2), longest, reason));
  }

  @Override
  public void ended(Trial trial, Duration took) {
    steps.remove(Double.valueOf(trial.perSec()));
    tried.merge(trial.perSec(), RateEvidence.of(trial), RateEvidence::plus);
  }

  @Override
  public Bounds bounds() {
    return assessment.bounds(tried.values());
  }
}
