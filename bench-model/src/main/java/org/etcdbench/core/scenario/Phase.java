package org.etcdbench.core.scenario;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A period of an open load with a constant rate or a linear ramp.
 *
 * @param at the start time relative to the start of the load, at least 0
 * @param length the duration, at least 10 ms
 * @param fromPerSec the initial request rate; 0 for a mix call that is inactive in this phase
 * @param toPerSec the final request rate
 * @param name the display name, or null
 * @param factors weight multipliers for the calls of a {@link Mix}, by key set name; null for none
 */
public record Phase(
    Duration at,
    Duration length,
    double fromPerSec,
    double toPerSec,
    @Nullable String name,
    @Nullable Map<String, Double> factors) {
  /** The shortest phase. */
  public static final Duration MIN_LENGTH = Duration.ofMillis(10);

  /** The latest end of a phase: 365 days. */
  public static final Duration MAX_END = Duration.ofDays(365);

  public Phase {
    if (at.isNegative()) {
      throw new IllegalArgumentException("at must be >= 0, got: " + Durations.format(at));
    }
    if (length.compareTo(MIN_LENGTH) < 0) {
      throw new IllegalArgumentException(
          "length must be >= "
              + Durations.format(MIN_LENGTH)
              + ", got: "
              + Durations.format(length));
    }
    if (at.compareTo(MAX_END) > 0 || length.compareTo(MAX_END.minus(at)) > 0) {
      throw new IllegalArgumentException(
          "at + length must be <= "
              + Durations.format(MAX_END)
              + ", got: "
              + Durations.format(at)
              + " + "
              + Durations.format(length));
    }
    checkRate(fromPerSec);
    checkRate(toPerSec);
    factors = factors == null ? null : Map.copyOf(factors);
  }

  /** Allows zero, the rate of a mix call that is inactive in this phase. */
  private static void checkRate(double perSec) {
    if (perSec != 0) {
      Rates.check(perSec);
    }
  }

  /** Returns a call's relative weight in this phase; 0 if the call is inactive. */
  public double weight(Call call) {
    if (call.onlyPhase().filter(only -> !only.equals(name)).isPresent()) {
      return 0;
    }
    double factor =
        factors == null || call.keys() == null ? 1 : factors.getOrDefault(call.keys(), 1.0);
    return call.weight() * factor;
  }

  /** Returns the phase's name, if it has one. */
  public Optional<String> named() {
    return Optional.ofNullable(name);
  }

  /** Returns the end time relative to the start of the load. */
  public Duration end() {
    return at.plus(length);
  }

  /** Name, rate and length: {@code rollout: 500..5000/s for 30s}. */
  public String label() {
    return (name == null ? "" : name + ": ")
        + Rates.format(fromPerSec, toPerSec)
        + " for "
        + Durations.format(length);
  }
}
