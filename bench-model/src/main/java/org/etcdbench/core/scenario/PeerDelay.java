package org.etcdbench.core.scenario;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.etcdbench.core.util.GoDuration;

/**
 * The simulated network delay between managed members.
 *
 * @param roundTrip the time added to each round trip; zero for none
 * @param jitter the maximum additional random delay
 */
public record PeerDelay(Duration roundTrip, Duration jitter) {
  /** No added delay. */
  public static final PeerDelay NONE = new PeerDelay(Duration.ZERO, Duration.ZERO);

  /** Name prefix of the relay threads, whose CPU time is not charged to the generator. */
  public static final String THREAD = "peer-relay";

  /** etcd's recommended minimum ratio of election timeout to round trip time. */
  private static final int ELECTION_PER_ROUND_TRIP = 10;

  /** Multiple of the jitter to allow for in a worst-case round trip. */
  private static final int JITTERS = 3;

  private static final String DEFAULT_ELECTION_MS = "1000";

  private static final Pattern MILLIS = Pattern.compile("\\d{1,9}");

  private static final Pattern FORM = Pattern.compile("\\d{1,6}(?:\\.\\d{1,3})?(?:us|ms|s)");

  public PeerDelay {
    if (roundTrip.isNegative() || jitter.isNegative()) {
      throw new IllegalArgumentException(
          "peer-delay and peer-jitter must be >= 0, got: " + roundTrip + ", " + jitter);
    }
    if (roundTrip.isZero() && !jitter.isZero()) {
      throw new IllegalArgumentException("peer-jitter needs a peer-delay");
    }
  }

  /** Returns whether the delay is zero. */
  public boolean none() {
    return roundTrip.isZero();
  }

  /** Returns a description such as {@code 1ms} or {@code 1ms + up to 0.2ms}. */
  public String label() {
    return formatTime(roundTrip) + (jitter.isZero() ? "" : " + up to " + formatTime(jitter));
  }

  /**
   * Returns an error message if the delay is too long to keep a stable leader.
   *
   * @param etcdArgs the members' arguments, which may override the election timeout
   */
  public Optional<String> tooLongFor(List<String> etcdArgs) {
    String election = new EtcdArgs(etcdArgs).last("election-timeout").orElse(DEFAULT_ELECTION_MS);
    // Leave malformed values for etcd to reject.
    if (!MILLIS.matcher(election).matches()) {
      return Optional.empty();
    }
    Duration longest = roundTrip.plus(jitter.multipliedBy(JITTERS));
    Duration most = Duration.ofMillis(Long.parseLong(election)).dividedBy(ELECTION_PER_ROUND_TRIP);
    if (longest.compareTo(most) <= 0) {
      return Optional.empty();
    }
    return Optional.of(
        "peer-delay"
            + (jitter.isZero() ? "" : " + " + JITTERS + " x peer-jitter")
            + " must be <= "
            + formatTime(most)
            + " (one tenth of the election timeout of "
            + election
            + "ms) to keep the leader stable, got: "
            + formatTime(longest)
            + "; to allow more, raise --election-timeout in etcd.args");
  }

  /**
   * Parses a time such as {@code 1ms}, {@code 0.5ms} or {@code 500us}. Delays between zones can be
   * below a millisecond.
   *
   * @throws IllegalArgumentException if the text is malformed
   */
  public static Duration parseTime(String text) {
    if (!FORM.matcher(text).matches()) {
      throw new IllegalArgumentException(
          "a delay must be a number and a unit (us, ms, s) like 1ms or 0.5ms, got: '" + text + "'");
    }
    return Duration.ofNanos(GoDuration.parseNs(text).orElseThrow());
  }

  /** Formats a time in milliseconds, in a form that {@link #parseTime} accepts. */
  public static String formatTime(Duration time) {
    return BigDecimal.valueOf(time.toNanos(), 6).stripTrailingZeros().toPlainString() + "ms";
  }
}
