package org.etcdbench.diagnose.rules;

import com.google.common.collect.Comparators;
import java.time.Duration;

/**
 * The time that each point of a history covers.
 *
 * @param scrape the scrape interval with some jitter, and at least {@link #USUAL_SCRAPE}
 */
public record Windows(Duration step, Duration scrape) {
  /** Covers all intervals up to a minute, so that the interval may change within the period. */
  public static final Duration USUAL_SCRAPE = Duration.ofSeconds(65);

  /** The windows for samples at this interval. */
  public static Windows of(Duration step, Duration interval) {
    Duration jittered = Duration.ofSeconds(interval.toSeconds() + interval.toSeconds() / 12);
    return new Windows(step, Comparators.max(USUAL_SCRAPE, jittered));
  }

  /** The time that a gauge covers. */
  public Duration gauge() {
    return Comparators.max(step, scrape);
  }

  /** The time that a rate covers. It needs two samples, and must overlap the previous window. */
  public Duration rate() {
    return gauge().plus(scrape);
  }

  /** The number of steps by which two signals may show the same moment apart. */
  public int lagPoints() {
    return (int) Math.ceil((double) rate().toSeconds() / step.toSeconds() - 0.5);
  }
}
