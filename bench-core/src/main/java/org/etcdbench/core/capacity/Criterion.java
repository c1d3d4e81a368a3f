package org.etcdbench.core.capacity;

import static org.etcdbench.core.util.Units.PERCENT;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Slo;
import org.jspecify.annotations.Nullable;

/**
 * A target expressed as the share of requests that may miss it: p99 below 20 ms allows 1% to be
 * slower or fail. Unlike quantiles, shares can be combined across clients and trials.
 *
 * @param latest the latency limit; null if only failures count
 * @param allowedShare between 0 and 1, exclusive
 */
public record Criterion(Slo slo, @Nullable Duration latest, double allowedShare) {
  /**
   * Zero misses in n requests bound the miss rate by 3 / n with 95% confidence (Hanley and
   * Lippman-Hand 1983).
   */
  private static final double RULE_OF_THREE = 3;

  private static final double US_PER_MS = 1000;

  public Criterion {
    Objects.requireNonNull(slo, "slo is null");
    if (!(allowedShare > 0 && allowedShare < 1)) {
      throw new IllegalArgumentException("allowedShare must be 0..1, got: " + allowedShare);
    }
  }

  /**
   * Converts a target to a per-request criterion.
   *
   * @throws IllegalArgumentException if a capacity search does not support the target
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

  /** Returns the latency limit; empty if only failures count. */
  public Optional<Duration> limit() {
    return Optional.ofNullable(latest);
  }

  /** Returns the minimum number of requests needed to show that the target is met. */
  public long leastRequests() {
    return (long) Math.ceil(RULE_OF_THREE / allowedShare - 1e-6);
  }

  /** Whether this operation counts. A watch target counts the writes that cause events. */
  boolean concerns(Operation sent) {
    return ofEvents()
        ? sent.makesEvent()
        : slo.only().filter(only -> only != Operation.MIX && only != sent).isEmpty();
  }

  /** Whether latency is measured until all watchers have received the event. */
  boolean ofEvents() {
    return slo.operation() == Operation.WATCH;
  }

  boolean isMetBy(boolean succeeded, long responseNs) {
    return succeeded && (latest == null || responseNs <= latest.toNanos());
  }
}
