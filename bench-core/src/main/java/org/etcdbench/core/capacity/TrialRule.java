package org.etcdbench.core.capacity;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.etcdbench.core.result.TrialVerdict;

/**
 * Ends a trial as soon as its outcome is clear. An excessive rate ends within seconds, which limits
 * the harm to the cluster.
 */
final class TrialRule {
  /** If most requests are late for this long, the cluster is overloaded, not just stalled. */
  static final Duration OVERLOAD = Duration.ofSeconds(5);

  /** Shorter trials can miss even frequent stalls. */
  private static final Duration SHORTEST = Duration.ofSeconds(10);

  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
  private static final Duration BETWEEN_VERDICTS = Duration.ofSeconds(5);

  private final Duration atLeast;
  private long nextCheckNs;
  private long nextVerdictNs;

  /**
   * Creates the rule for one trial.
   *
   * @param atLeast the minimum duration to pass
   */
  TrialRule(Duration atLeast) {
    this.atLeast = atLeast.compareTo(SHORTEST) < 0 ? SHORTEST : atLeast;
    this.nextCheckNs = CHECK_INTERVAL.toNanos();
    this.nextVerdictNs = SHORTEST.toNanos();
  }

  /**
   * The decision that ended a trial.
   *
   * @param overloaded whether the cluster could not keep up
   */
  record Decision(TrialVerdict verdict, boolean overloaded) {}

  /** Returns the decision; empty if the trial must continue or no check is due. */
  Optional<Decision> decide(RequestTally tally, long nowNs) {
    if (nowNs < nextCheckNs) {
      return Optional.empty();
    }
    nextCheckNs = nowNs + CHECK_INTERVAL.toNanos();
    if (tally.overloadedFor(nowNs).compareTo(OVERLOAD) >= 0) {
      return Optional.of(new Decision(TrialVerdict.FAILS, true));
    }
    if (nowNs < nextVerdictNs) {
      return Optional.empty();
    }
    nextVerdictNs = nowNs + BETWEEN_VERDICTS.toNanos();
    List<Lateness> seen = tally.lateness(nowNs);
    TrialVerdict verdict = verdict(tally.criteria(), seen);
    boolean ends =
        nowNs >= atLeast.toNanos()
            ? verdict != TrialVerdict.UNDECIDED
            : cannotRecover(tally.criteria(), seen);
    return ends ? Optional.of(new Decision(verdict, false)) : Optional.empty();
  }

  /** One early stall does not end a long trial that may still absorb it. */
  private boolean cannotRecover(List<Criterion> criteria, List<Lateness> seen) {
    double fullSeconds = atLeast.toNanos() / 1e9;
    return IntStream.range(0, criteria.size())
        .anyMatch(
            i -> {
              Lateness now = seen.get(i);
              Lateness rest = new Lateness(fullSeconds - now.seconds(), 0, 0, 0, 0);
              return now.provesMiss(criteria.get(i))
                  || now.plus(rest).excess(criteria.get(i)) >= Lateness.CLEAR_EXCESS;
            });
  }

  /** Returns the combined verdict, given the lateness for each criterion. */
  static TrialVerdict verdict(List<Criterion> criteria, List<Lateness> seen) {
    return TrialVerdict.all(
        IntStream.range(0, criteria.size())
            .mapToObj(i -> seen.get(i).verdict(criteria.get(i)))
            .toList());
  }
}
