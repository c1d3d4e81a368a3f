package org.etcdbench.core.capacity;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.etcdbench.core.result.TrialVerdict;

/**
 * Says when a trial may end: as soon as what was seen decides it. A rate that is far too high ends
 * within seconds, so that a cluster is not hurt for longer than it takes to know.
 */
public final class TrialRule {
  /** Requests that are mostly late for this long are no stall: the cluster does not keep up. */
  public static final Duration OVERLOAD = Duration.ofSeconds(5);

  /** Shorter trials see no stall, however common. */
  private static final Duration SHORTEST = Duration.ofSeconds(10);

  private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);
  private static final Duration BETWEEN_VERDICTS = Duration.ofSeconds(5);

  private final Duration atLeast;
  private long nextLookNs;
  private long nextVerdictNs;

  /**
   * Of a trial that is about to begin.
   *
   * @param atLeast it holds only after this long
   */
  public TrialRule(Duration atLeast) {
    this.atLeast = atLeast.compareTo(SHORTEST) < 0 ? SHORTEST : atLeast;
    this.nextLookNs = BETWEEN_LOOKS.toNanos();
    this.nextVerdictNs = SHORTEST.toNanos();
  }

  /**
   * What ended a trial.
   *
   * @param verdict on its rate
   * @param overloaded whether the cluster fell behind for good
   */
  public record Decision(TrialVerdict verdict, boolean overloaded) {}

  /** What is decided at this moment; empty if the trial must go on, or it is not time to look. */
  public Optional<Decision> decide(RequestTally tally, long nowNs) {
    if (nowNs < nextLookNs) {
      return Optional.empty();
    }
    nextLookNs = nowNs + BETWEEN_LOOKS.toNanos();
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

  /** What these prove of the criteria that they were counted for. */
  public static TrialVerdict verdict(List<Criterion> criteria, List<Lateness> seen) {
    return TrialVerdict.all(
        IntStream.range(0, criteria.size())
            .mapToObj(i -> seen.get(i).verdict(criteria.get(i)))
            .toList());
  }
}
