package org.etcdbench.core.scenario;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How far managed members are from each other.
 *
 * @param roundTrip added to the way from one member to another and back; zero for none
 * @param jitter by how much a round trip may be longer than that
 */
public record PeerDelay(Duration roundTrip, Duration jitter) {
  /** Side by side, as members on one machine are. */
  public static final PeerDelay NONE = new PeerDelay(Duration.ZERO, Duration.ZERO);

  /**
   * How the names of threads begin that keep members apart: what they cost is neither the members'
   * nor the load generator's.
   */
  public static final String THREAD = "peer-relay";

  /** What etcd advises at least: the election timeout against the round trip. */
  private static final int ELECTION_PER_ROUND_TRIP = 10;

  /** How much of the jitter a round trip must be expected to have, now and then. */
  private static final int JITTERS = 3;

  private static final String DEFAULT_ELECTION_MS = "1000";

  private static final Pattern MILLIS = Pattern.compile("\\d{1,9}");

  private static final Pattern FORM = Pattern.compile("(\\d{1,6}(?:\\.\\d{1,3})?)(us|ms|s)");
  private static final BigDecimal NS_PER_US = BigDecimal.valueOf(1_000);
  private static final BigDecimal NS_PER_MS = BigDecimal.valueOf(1_000_000);
  private static final BigDecimal NS_PER_S = BigDecimal.valueOf(1_000_000_000);

  public PeerDelay {
    if (roundTrip.isNegative() || jitter.isNegative()) {
      throw new IllegalArgumentException(
          "peer-delay and peer-jitter must be >= 0, got: " + roundTrip + ", " + jitter);
    }
    if (roundTrip.isZero() && !jitter.isZero()) {
      throw new IllegalArgumentException("peer-jitter needs a peer-delay");
    }
  }

  /** Whether there is none. */
  public boolean none() {
    return roundTrip.isZero();
  }

  /** How it is told, such as {@code 1ms} or {@code 1ms + up to 0.2ms}. */
  public String label() {
    return formatTime(roundTrip) + (jitter.isZero() ? "" : " + up to " + formatTime(jitter));
  }

  /**
   * Why members with these arguments could not keep a leader; empty if they can.
   *
   * @param etcdArgs of which one may set another election timeout than etcd's own
   */
  public Optional<String> tooLongFor(List<String> etcdArgs) {
    String election = new EtcdArgs(etcdArgs).last("election-timeout").orElse(DEFAULT_ELECTION_MS);
    // what etcd does not understand it refuses itself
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
   * Reads a time such as {@code 1ms}, {@code 0.5ms} or {@code 500us}: zones are less than a
   * millisecond apart.
   *
   * @throws IllegalArgumentException if the text has another form
   */
  public static Duration parseTime(String text) {
    Matcher matcher = FORM.matcher(text);
    if (!matcher.matches()) {
      throw new IllegalArgumentException(
          "a delay must be a number and a unit (us, ms, s) like 1ms or 0.5ms, got: '" + text + "'");
    }
    BigDecimal unit =
        switch (matcher.group(2)) {
          case "us" -> NS_PER_US;
          case "ms" -> NS_PER_MS;
          default -> NS_PER_S;
        };
    return Duration.ofNanos(new BigDecimal(matcher.group(1)).multiply(unit).longValue());
  }

  /** Writes milliseconds; {@link #parseTime} reads them back. */
  public static String formatTime(Duration time) {
    return BigDecimal.valueOf(time.toNanos(), 6).stripTrailingZeros().toPlainString() + "ms";
  }
}
