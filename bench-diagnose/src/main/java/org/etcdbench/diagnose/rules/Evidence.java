package org.etcdbench.diagnose.rules;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One observation that supports a {@link Problem}.
 *
 * @param member as the source names it; null for the whole cluster
 * @param period null if the source has no times
 * @param value in the unit of the signal; for a percentile, the lower bound of its bucket
 * @param sentence the same for people
 */
public record Evidence(
    @Nullable String member,
    @Nullable Period period,
    Signal signal,
    double value,
    Source source,
    String sentence) {
  /** The first and the last time at which something was observed. */
  public record Period(Instant from, Instant to) {}

  public Evidence during(Instant from, Instant to) {
    return new Evidence(member, new Period(from, to), signal, value, source, sentence);
  }

  Evidence followedBy(String text) {
    return saying(sentence + text);
  }

  Evidence saying(String other) {
    return new Evidence(member, period, signal, value, source, other);
  }
}
