package org.etcdbench.core.capacity;

import com.google.common.collect.Comparators;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.etcdbench.core.result.CapacityEstimate;
import org.etcdbench.core.result.TrialVerdict;

/** The long trials that must pass at the end of a search. */
final class Confirmations {
  private static final Duration SHORT = Duration.ofMinutes(1);
  private static final int SHORT_COUNT = 3;

  /** A confirmation that misses is repeated at a rate that is lower by at least this factor. */
  private static final double STEP = 1.15;

  /** A plan is 20% below the interval, so a rate that is further below does not confirm it. */
  private static final double MAX_SHORTFALL = 1.25;

  private final List<Criterion> criteria;
  private final Duration each;
  private final Duration total;
  private final List<Trial> trials = new ArrayList<>();

  Confirmations(List<Criterion> criteria, int count, Duration each) {
    this.criteria = criteria;
    this.each = each;
    this.total = each.multipliedBy(count);
  }

  /** New confirmations like these, which last at most a minute each. */
  Confirmations withoutLongTrials() {
    return each.compareTo(SHORT) > 0
        ? new Confirmations(criteria, SHORT_COUNT, SHORT)
        : new Confirmations(criteria, (int) total.dividedBy(each), each);
  }

  Duration total() {
    return total;
  }

  void add(Trial trial) {
    trials.add(trial);
  }

  /**
   * The length of the next confirmation of a rate; less than {@link RateSearch#SHORTEST} if enough
   * have passed. A trial that was shortened, as for a database's quota, counts for its length.
   */
  Duration nextLength(double perSec) {
    long passedSeconds =
        trials.stream()
            .filter(trial -> trial.perSec() >= perSec && !trial.missed(criteria))
            .mapToLong(trial -> Math.max(RateSearch.SHORTEST.toSeconds(), seconds(trial)))
            .sum();
    return Comparators.min(each, total.minusSeconds(passedSeconds));
  }

  private static long seconds(Trial trial) {
    return Math.round(trial.lateness().stream().mapToDouble(Lateness::seconds).max().orElse(0));
  }

  /**
   * Prefers a rate that has passed to the given one, so that its confirmations add up. However, a
   * long pass can rule out stalls and so raise the interval, and the rate must then follow.
   */
  double nextPerSec(double perSec) {
    if (trials.isEmpty()) {
      return perSec;
    }
    Trial last = trials.get(trials.size() - 1);
    double belowMissesPerSec =
        trials.stream()
            .filter(trial -> trial.missed(criteria))
            .mapToDouble(trial -> trial.perSec() / STEP)
            .reduce(perSec, Math::min);
    boolean keeps = !last.missed(criteria) && belowMissesPerSec <= last.perSec() * MAX_SHORTFALL;
    return keeps ? last.perSec() : belowMissesPerSec;
  }

  /** Many short trials can outweigh a failed confirmation, but its rate must not look safe. */
  CapacityEstimate widen(CapacityEstimate fitted) {
    double lowPerSec =
        trials.stream()
            .filter(trial -> trial.outcome(criteria) == TrialVerdict.FAILS)
            .mapToDouble(Trial::perSec)
            .reduce(fitted.lowPerSec(), Math::min);
    return new CapacityEstimate(fitted.perSec(), lowPerSec, fitted.highPerSec());
  }
}
