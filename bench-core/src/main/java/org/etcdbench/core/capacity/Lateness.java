package org.etcdbench.core.capacity;

import org.etcdbench.core.result.TrialVerdict;

/**
 * How many of the requests of some time missed a criterion, and in how many episodes. Requests are
 * late together, when one stall holds up all that are due in it, so what is certain of their share
 * depends on the number of episodes, not of requests: at 1 % late an interval over requests held
 * the truth in 2 to 7 of 100 simulated trials, one over episodes in 81 to 90.
 *
 * <p>Episodes are measured in seconds of load: late requests ÷ rate. So what was seen at one rate
 * can be added to what was seen at another.
 *
 * @param seconds that were observed
 * @param requests that were due in them
 * @param episodes of late requests that lie apart
 * @param lateSeconds sum over the episodes
 * @param squaredSeconds sum of their squares
 */
public record Lateness(
    double seconds, long requests, int episodes, double lateSeconds, double squaredSeconds) {

  /** Nothing observed. */
  public static final Lateness NONE = new Lateness(0, 0, 0, 0, 0);

  /** Fewer episodes do not tell what is usual from what happened once. */
  public static final int LEAST_EPISODES = 3;

  /** Of a normal distribution: 5% lie beyond it on either side. */
  private static final double Z = 1.645;

  /**
   * Stalls that take less of what is allowed at lower rates than this leave room at higher ones.
   */
  private static final double MATTERS = 0.25;

  /** A trial with this many times the allowed lateness fails, however few its episodes. */
  static final double CLEAR_EXCESS = 2;

  /** Both together, as if one had followed the other. */
  Lateness plus(Lateness other) {
    return new Lateness(
        seconds + other.seconds,
        requests + other.requests,
        episodes + other.episodes,
        lateSeconds + other.lateSeconds,
        squaredSeconds + other.squaredSeconds);
  }

  /** The share of the requests that was late; 0 if there were none. */
  public double share() {
    return seconds == 0 ? 0 : lateSeconds / seconds;
  }

  /**
   * The odds of a late request divided by the odds that the criterion allows. For small shares this
   * is the share divided by the allowed share; odds keep it meaningful for a median.
   */
  double excess(Criterion criterion) {
    return odds(Math.min(1, share())) / odds(criterion.allowedShare());
  }

  private static double odds(double share) {
    return share / (1 - share);
  }

  /** How many episodes of equal size would give the same variance (Kish 1965). */
  double effectiveEpisodes() {
    return squaredSeconds == 0 ? 0 : lateSeconds * lateSeconds / squaredSeconds;
  }

  /** Half of the 90% interval around the share. */
  public double halfWidth() {
    return seconds == 0 ? 1 : Z * Math.sqrt(squaredSeconds) / seconds;
  }

  /** What it proves of a criterion where nothing else is known. */
  TrialVerdict verdict(Criterion criterion) {
    return verdict(criterion, NONE);
  }

  /**
   * What it proves of a criterion.
   *
   * @param usual what was seen at lower rates: stalls that happen there happen here too, and the
   *     next of them may just not have come yet
   */
  TrialVerdict verdict(Criterion criterion, Lateness usual) {
    double next = usual.episodes == 0 ? 0 : usual.squaredSeconds / usual.episodes;
    double most = seconds == 0 ? 1 : share() + Z * Math.sqrt(squaredSeconds + next) / seconds;
    if (requests >= criterion.leastRequests() && most <= criterion.allowedShare()) {
      return TrialVerdict.HOLDS;
    }
    return excess(criterion) >= CLEAR_EXCESS || provesMiss(criterion)
        ? TrialVerdict.FAILS
        : TrialVerdict.UNDECIDED;
  }

  /** Whether the whole interval of the share is above what the criterion allows. */
  boolean provesMiss(Criterion criterion) {
    return episodes >= LEAST_EPISODES && share() - halfWidth() > criterion.allowedShare();
  }

  /**
   * Whether it lasted long enough to meet what happens now and then, if that matters.
   *
   * @param usual what was seen at lower rates
   */
  boolean hasSeen(Lateness usual, Criterion criterion) {
    boolean matters = usual.share() + usual.halfWidth() > criterion.allowedShare() * MATTERS;
    return usual.episodes == 0
        || !matters
        || episodes >= LEAST_EPISODES
        || seconds * usual.episodes / usual.seconds >= LEAST_EPISODES;
  }
}
