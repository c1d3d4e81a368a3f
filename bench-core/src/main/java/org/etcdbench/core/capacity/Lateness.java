package org.etcdbench.core.capacity;

import org.etcdbench.core.result.TrialVerdict;

/**
 * The requests that missed a criterion, grouped into episodes. One stall delays many requests, so
 * the uncertainty depends on the number of episodes. At 1% late, an interval based on requests
 * covered the true share in 2 to 7 of 100 simulated trials, and one based on episodes in 81 to 90.
 *
 * <p>Episodes are sized in seconds of load (late requests ÷ rate), so different rates can be
 * combined.
 *
 * @param seconds the observed time
 * @param requests the number scheduled in that time
 * @param episodes the number of separate bursts of late requests
 * @param lateSeconds the sum of the episode sizes
 * @param squaredSeconds the sum of the squared episode sizes
 */
public record Lateness(
    double seconds, long requests, int episodes, double lateSeconds, double squaredSeconds) {

  /** Nothing observed. */
  public static final Lateness NONE = new Lateness(0, 0, 0, 0, 0);

  /** The minimum number of episodes that distinguishes a pattern from a one-off stall. */
  public static final int LEAST_EPISODES = 3;

  /** The z-score of a two-sided 90% interval. */
  private static final double Z = 1.645;

  /** Stalls at lower rates are negligible below this fraction of the allowed share. */
  private static final double SIGNIFICANT_SHARE = 0.25;

  /** A trial with this many times the allowed lateness fails, however few its episodes. */
  static final double CLEAR_EXCESS = 2;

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

  TrialVerdict verdict(Criterion criterion) {
    return verdict(criterion, NONE);
  }

  /**
   * Judges these observations against a criterion.
   *
   * @param usual the lateness at lower rates, whose stalls are expected at this rate too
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
   * Whether the observation was long enough to include any significant occasional stalls.
   *
   * @param usual the lateness at lower rates
   */
  boolean hasSeen(Lateness usual, Criterion criterion) {
    boolean matters =
        usual.share() + usual.halfWidth() > criterion.allowedShare() * SIGNIFICANT_SHARE;
    return usual.episodes == 0
        || !matters
        || episodes >= LEAST_EPISODES
        || seconds * usual.episodes / usual.seconds >= LEAST_EPISODES;
  }
}
