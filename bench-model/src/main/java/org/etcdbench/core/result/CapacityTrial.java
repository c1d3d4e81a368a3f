package org.etcdbench.core.result;

import java.util.Objects;
import java.util.Optional;
import org.etcdbench.core.scenario.Operation;
import org.jspecify.annotations.Nullable;

/**
 * One trial of a capacity search: an open load at a fixed rate. The request data is stored in the
 * scenario result for that rate.
 *
 * @param perSec the scheduled request rate
 * @param run the run number within that scenario result
 * @param reason why this rate was tried
 * @param verdict the outcome of this trial alone
 * @param overloaded whether the cluster fell behind and did not catch up
 * @param seconds duration of the load
 * @param latePct percentage of requests that missed the target
 * @param episodes number of bursts of late requests
 * @param p50Ms median response time of successful requests; null if there were none
 * @param p99Ms 99th percentile response time; null if too few requests succeeded
 * @param recoverySeconds time to return to normal latency; null without an overload or a recovery
 * @param excluded why the search ignored this trial; null if it was used
 * @param stealPct CPU steal time on the members' machine; null if unknown
 * @param referencePerSec mean throughput of the reference load before and after the trial; null if
 *     not measured
 * @param operation the operation whose requests the lateness and the percentiles describe; null for
 *     all requests of the test
 * @param generatorDelayed whether delays of the load generator raised the p99 materially; null in
 *     older results
 */
public record CapacityTrial(
    double perSec,
    int run,
    TrialReason reason,
    TrialVerdict verdict,
    boolean overloaded,
    double seconds,
    double latePct,
    int episodes,
    @Nullable Double p50Ms,
    @Nullable Double p99Ms,
    @Nullable Double recoverySeconds,
    @Nullable TrialExclusion excluded,
    @Nullable Double stealPct,
    @Nullable Double referencePerSec,
    @Nullable Operation operation,
    @Nullable Boolean generatorDelayed) {
  public CapacityTrial {
    Objects.requireNonNull(reason, "reason is null");
    Objects.requireNonNull(verdict, "verdict is null");
  }

  /** The operation whose requests the figures describe; empty for all requests of the test. */
  public Optional<Operation> only() {
    return Optional.ofNullable(operation);
  }

  /** Whether the p99 is known to be too high because of the load generator's delays. */
  public boolean p99RaisedByGenerator() {
    return Boolean.TRUE.equals(generatorDelayed);
  }

  /** The machine's speed, as requests per second of a reference load; empty if not measured. */
  public Optional<Double> reference() {
    return Optional.ofNullable(referencePerSec);
  }

  /**
   * CPU steal time in percent; empty if unknown, or if no member ran on the generator's machine.
   */
  public Optional<Double> steal() {
    return Optional.ofNullable(stealPct);
  }

  /** Why the search ignored this trial; empty if it counts. */
  public Optional<TrialExclusion> exclusion() {
    return Optional.ofNullable(excluded);
  }

  /** Median response time of the successes in milliseconds; empty if there were none. */
  public Optional<Double> p50() {
    return Optional.ofNullable(p50Ms);
  }

  /** 99th percentile of the response time in milliseconds; empty if too few succeeded. */
  public Optional<Double> p99() {
    return Optional.ofNullable(p99Ms);
  }

  /** Returns the seconds needed to recover; empty without an overload or a recovery. */
  public Optional<Double> recovery() {
    return Optional.ofNullable(recoverySeconds);
  }
}
