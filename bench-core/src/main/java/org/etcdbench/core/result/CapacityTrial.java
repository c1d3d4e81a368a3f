package org.etcdbench.core.result;

import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A trial of a search for the capacity: an open load at one rate. Its requests are in the row of
 * that rate.
 *
 * @param perSec requests per second that were due
 * @param run number of the run in the row of that rate
 * @param reason why this rate was tried
 * @param verdict what this trial alone shows
 * @param overloaded whether the cluster fell behind for good
 * @param seconds how long it was loaded
 * @param latePct share of the requests that missed the target, in percent
 * @param episodes in how many groups they came
 * @param p50Ms median response time of the successes; null if there were none, see {@link #p50}
 * @param p99Ms their 99th percentile; null if too few succeeded, see {@link #p99}
 * @param recoverySeconds how long the cluster took to be as fast as before; null if it was not
 *     overloaded, or did not recover, see {@link #recovery}
 * @param excluded why the search ignored this trial; null if it counts, see {@link #exclusion}
 * @param stealPct CPU steal time on the members' machine; null if unknown, see {@link #steal}
 * @param referencePerSec mean throughput of the reference load before and after it; null if it was
 *     not measured, see {@link #reference}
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
    @Nullable Double referencePerSec) {
  public CapacityTrial {
    Objects.requireNonNull(reason, "reason is null");
    Objects.requireNonNull(verdict, "verdict is null");
  }

  /** A trial that counts. */
  public CapacityTrial(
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
      @Nullable Double recoverySeconds) {
    this(
        perSec,
        run,
        reason,
        verdict,
        overloaded,
        seconds,
        latePct,
        episodes,
        p50Ms,
        p99Ms,
        recoverySeconds,
        null,
        null,
        null);
  }

  /** A trial without a reference load. */
  public CapacityTrial(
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
      @Nullable Double stealPct) {
    this(
        perSec,
        run,
        reason,
        verdict,
        overloaded,
        seconds,
        latePct,
        episodes,
        p50Ms,
        p99Ms,
        recoverySeconds,
        excluded,
        stealPct,
        null);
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

  /** Seconds that the cluster took to be as fast as before; empty if there was no overload. */
  public Optional<Double> recovery() {
    return Optional.ofNullable(recoverySeconds);
  }
}
