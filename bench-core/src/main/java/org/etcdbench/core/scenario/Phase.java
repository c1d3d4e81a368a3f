package org.etcdbench.core.scenario;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A stretch of an open load: a constant rate, or a ramp where the two rates differ.
 *
 * @param at when it begins, from the beginning of the load, at least 0
 * @param length how long it lasts, at least 10 ms
 * @param fromPerSec requests per second at its beginning; 0 of a call that it leaves out
 * @param toPerSec requests per second at its end; in between the rate changes linearly
 * @param name what people call it; null if it has no name
 * @param factors by how much more often than otherwise the calls of a {@link Mix} come that use the
 *     keys of this name; null if all come as often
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

  /** Only a call of a mix may be left out of a phase. */
  private static void checkRate(double perSec) {
    if (perSec != 0) {
      Rates.check(perSec);
    }
  }

  /** A phase without a name, in which all calls of a mix come as often as otherwise. */
  public Phase(Duration at, Duration length, double fromPerSec, double toPerSec) {
    this(at, length, fromPerSec, toPerSec, null, null);
    Rates.check(fromPerSec);
    Rates.check(toPerSec);
  }

  /** How often a call of a mix comes in it, against other calls: 0 if it does not. */
  public double weight(Call call) {
    if (call.onlyPhase().filter(only -> !only.equals(name)).isPresent()) {
      return 0;
    }
    double factor =
        factors == null || call.keys() == null ? 1 : factors.getOrDefault(call.keys(), 1.0);
    return call.weight() * factor;
  }

  /** What people call it; empty if it has no name. */
  public Optional<String> named() {
    return Optional.ofNullable(name);
  }

  /** When it ends, from the beginning of the load. */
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
