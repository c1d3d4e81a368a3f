package org.etcdbench.core.observe.probe;

import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.scenario.Durations;

/**
 * A limit on a percentile of probe latency, which protects the cluster's other clients.
 *
 * @param percentile 1..100; the 100th is the slowest probe
 * @param limit at least 1 ms, at most a minute
 */
public record LatencyLimit(int percentile, Duration limit) {
  /** The percentile that denotes the maximum. */
  public static final int MAX = 100;

  private static final Duration MIN_LIMIT = Duration.ofMillis(1);
  private static final Duration MAX_LIMIT = Duration.ofMinutes(1);
  private static final Pattern FORM = Pattern.compile("(?i)(?:p(\\d{1,2})|max)\\s*>\\s*(\\S+)");

  public LatencyLimit {
    if (percentile < 1 || percentile > MAX) {
      throw new IllegalArgumentException("percentile must be 1..100, got: " + percentile);
    }
    if (limit.compareTo(MIN_LIMIT) < 0 || limit.compareTo(MAX_LIMIT) > 0) {
      throw new IllegalArgumentException(
          "a latency limit must be 1ms..1m, got: " + Durations.format(limit));
    }
  }

  /**
   * Reads {@code p99>100ms} or {@code max>1s}.
   *
   * @throws IllegalArgumentException if the text has another form
   */
  public static LatencyLimit parse(String text) {
    Matcher matcher = FORM.matcher(text.strip());
    if (!matcher.matches()) {
      throw new IllegalArgumentException(
          "a latency limit must be p1..p99 or max, followed by '>' and a duration, like p99>100ms, got: '"
              + text
              + "'");
    }
    String percentile = matcher.group(1);
    return new LatencyLimit(
        percentile == null ? MAX : Integer.parseInt(percentile), Durations.parse(matcher.group(2)));
  }

  /** {@code p99} or {@code max}. */
  public String quantile() {
    return percentile == MAX ? "max" : "p" + percentile;
  }

  /** Formats the limit in the syntax of {@link #parse}. */
  @Override
  public String toString() {
    return quantile() + ">" + Durations.format(limit);
  }
}
