package org.etcdbench.core.load;

import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;
import org.etcdbench.core.result.InFlight;

/**
 * Estimates the mean number of requests in flight by sampling at random times. Poisson arrivals see
 * time averages (Wolff 1982). Deterministically seeded; not thread-safe.
 */
final class InFlightSampler {
  private static final long SEED = 0x1f11;

  private double meanIntervalNs;
  private final SplittableRandom random = new SplittableRandom(SEED);
  private long nextNs;
  private long samples;
  private double mean;
  private double squares;
  private double lateNs;

  /** Starts sampling. Each sample costs a thread wake-up and cross-thread reads. */
  InFlightSampler(long nowNs, Duration meanInterval) {
    this.meanIntervalNs = meanInterval.toNanos();
    this.nextNs = nowNs + interval();
  }

  /** Sets the mean interval that applies after the next sample. */
  void every(Duration meanInterval) {
    meanIntervalNs = meanInterval.toNanos();
  }

  long nextNs() {
    return nextNs;
  }

  boolean isDue(long nowNs) {
    return nowNs - nextNs >= 0;
  }

  /** Updates the mean and variance (Welford 1962), and schedules the next sample. */
  void sample(long nowNs, double count) {
    samples++;
    lateNs += (double) (nowNs - nextNs);
    double off = count - mean;
    mean += off / samples;
    squares += off * (count - mean);
    skip(nowNs);
  }

  /** Schedules the next sample without recording one. */
  void skip(long nowNs) {
    nextNs = nowNs + interval();
  }

  private long interval() {
    return (long) (-Math.log(1 - random.nextDouble()) * meanIntervalNs);
  }

  /** The statistics of all samples; empty if there were none. */
  Optional<InFlight> result() {
    if (samples == 0) {
      return Optional.empty();
    }
    double variance = samples < 2 ? 0 : squares / (samples - 1);
    return Optional.of(
        new InFlight(samples, mean, Math.sqrt(variance / samples), lateNs / samples));
  }
}
