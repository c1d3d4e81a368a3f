package org.etcdbench.core.capacity;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Slo;
import org.jspecify.annotations.Nullable;

/**
 * A target as the share of requests that may miss it: a p99 below 20 ms lets 1 % be later than
 * that, or fail. Shares add up over clients and trials, which quantiles do not.
 *
 * @param slo the target
 * @param latest what a good request takes at most; null if only failures count, see {@link #limit}
 * @param allowedShare of the requests that may miss it, above 0 and below 1
 */
public record Criterion(Slo slo, @Nullable Duration latest, double allowedShare) {
  /**
   * None bad among n shows with 95% that less than 3 / n are ("rule of three", Hanley and
   * Lippman-Hand 1983).
   */
  private static final double RULE_OF_THREE = 3;

  private static final double PERCENT = 100;
  private static final double US_PER_MS = 1000;

  public Criterion {
    Objects.requireNonNull(slo, "slo is null");
    if (!(allowedShare > 0 && allowedShare < 1)) {
      throw new IllegalArgumentException("allowedShare must be 0..1, got: " + allowedShare);
    }
  }

  /**
   * What a target asks of single requests.
   *
   * @throws IllegalArgumentException saying which targets can be searched for, if this is none
   */
  public static Criterion of(Slo slo) {
    return switch (slo.figure()) {
      case P50 -> quantile(slo, 0.5);
      case P90 -> quantile(slo, 0.1);
      case P99 -> quantile(slo, 0.01);
      case P999 -> quantile(slo, 0.001);
      case ERRORS -> {
        if (slo.limit() >= PERCENT) {
          throw new IllegalArgumentException(
              "the errors target must be below 100%, got: " + slo.text());
        }
        yield new Criterion(slo, null, slo.limit() / PERCENT);
      }
      case QPS, MEAN, MAX ->
          throw new IllegalArgumentException(
              "capacity supports only p50, p90, p99, p99.9 and errors targets, because it counts the individual requests that miss the target, got: "
                  + slo.text());
    };
  }

  private static Criterion quantile(Slo slo, double share) {
    Duration latest = Duration.ofNanos(Math.round(slo.limit() * US_PER_MS) * 1000);
    return new Criterion(slo, latest, share);
  }

  /** What a good request takes at most; empty if only failures count. */
  public Optional<Duration> limit() {
    return Optional.ofNullable(latest);
  }

  /** Fewer requests than this cannot show that it is met, though all of them are good. */
  public long leastRequests() {
    return (long) Math.ceil(RULE_OF_THREE / allowedShare - 1e-6);
  }

  /** Whether requests of this kind count: of a target for events, the writes that make them. */
  boolean concerns(Operation sent) {
    return ofEvents()
        ? sent.makesEvent()
        : slo.only().filter(only -> only != Operation.MIX && only != sent).isEmpty();
  }

  /** Whether a write is in time only when all watchers have been told of it. */
  boolean ofEvents() {
    return slo.operation() == Operation.WATCH;
  }

  /** Whether a request that has ended is a good one. */
  boolean isMetBy(boolean succeeded, long responseNs) {
    return succeeded && (latest == null || responseNs <= latest.toNanos());
  }
}
