package org.etcdbench.core.result;

import static com.google.common.base.Preconditions.checkArgument;
import static org.etcdbench.core.util.Units.NS_PER_US;

import java.util.Optional;
import org.etcdbench.core.util.Require;
import org.jspecify.annotations.Nullable;

/**
 * The load generator's CPU usage and punctuality, from the start to the end of an iteration's load.
 *
 * @param cpuNs process CPU time, summed over all threads
 * @param busiestThreadPct CPU utilization of the busiest thread
 * @param requests completed requests, including those outside the measurement window; for an open
 *     load, only those scheduled during the load
 * @param inFlight requests in flight during the window; null if not sampled
 * @param schedule open-load schedule statistics; null for a closed load
 * @param completions a check of a closed load's throughput; null if not counted
 * @param compilationNs CPU time of the JIT compilers; with several workers, the highest; null if
 *     not recorded
 * @param driverCpuNs CPU time of the built-in driver's I/O threads; null if not recorded, and for
 *     one request type of a mix
 * @param okOutside successes around a closed load's window that its error rate includes, because
 *     the failures there are counted too; null for an open load, and in older results
 */
public record GeneratorResult(
    long elapsedNs,
    long cpuNs,
    double busiestThreadPct,
    long requests,
    @Nullable InFlight inFlight,
    @Nullable ScheduleResult schedule,
    @Nullable CompletionRate completions,
    @Nullable Long compilationNs,
    @Nullable Long driverCpuNs,
    @Nullable Long okOutside) {

  public GeneratorResult {
    checkArgument(
        elapsedNs >= 0 && cpuNs >= 0 && requests >= 0,
        "elapsedNs, cpuNs and requests must be >= 0, got: %s, %s, %s",
        elapsedNs,
        cpuNs,
        requests);
    Require.nonNegative("busiestThreadPct", busiestThreadPct);
    checkArgument(
        compilationNs == null || compilationNs >= 0,
        "compilationNs must be >= 0, got: %s",
        compilationNs);
    checkArgument(
        driverCpuNs == null || driverCpuNs >= 0, "driverCpuNs must be >= 0, got: %s", driverCpuNs);
    checkArgument(
        okOutside == null || okOutside >= 0, "okOutside must be >= 0, got: %s", okOutside);
  }

  /**
   * Returns the share of one request type, apportioning CPU time by request count.
   *
   * @param count number of requests of this type
   * @param ofPart their schedule statistics; null for a closed load
   */
  public GeneratorResult part(long count, @Nullable ScheduleResult ofPart) {
    return part(count, ofPart, null);
  }

  /** Like {@link #part(long, ScheduleResult)}, with the type's own {@link #okOutside}. */
  public GeneratorResult part(
      long count, @Nullable ScheduleResult ofPart, @Nullable Long okOutsideOfPart) {
    long ns = requests == 0 ? 0 : Math.round((double) cpuNs * count / requests);
    return new GeneratorResult(
        elapsedNs,
        ns,
        busiestThreadPct,
        count,
        null,
        ofPart,
        null,
        compilationNs,
        null,
        okOutsideOfPart);
  }

  /** Returns a copy with another CPU time of the process. */
  public GeneratorResult withCpuNs(long ns) {
    return copy(ns, inFlight, schedule, completions, okOutside);
  }

  /** Returns a copy with other schedule statistics. */
  public GeneratorResult with(ScheduleResult other) {
    return copy(cpuNs, inFlight, other, completions, okOutside);
  }

  /** Returns a copy with other independent checks of the throughput. */
  public GeneratorResult withChecks(@Nullable InFlight sampled, @Nullable CompletionRate rate) {
    return copy(cpuNs, sampled, schedule, rate, okOutside);
  }

  /** Removes trimmed requests, and the independent checks, which describe the whole window. */
  public GeneratorResult without(long cut) {
    ScheduleResult later = schedule == null ? null : schedule.without(cut);
    // the failures before the window were trimmed with its first second
    return copy(cpuNs, null, later, null, okOutside == null ? null : 0L);
  }

  private GeneratorResult copy(
      long cpuNs,
      @Nullable InFlight inFlight,
      @Nullable ScheduleResult schedule,
      @Nullable CompletionRate completions,
      @Nullable Long okOutside) {
    return new GeneratorResult(
        elapsedNs,
        cpuNs,
        busiestThreadPct,
        requests,
        inFlight,
        schedule,
        completions,
        compilationNs,
        driverCpuNs,
        okOutside);
  }

  /** CPU time of the generator for each request, in microseconds; NaN without requests. */
  public double cpuUsPerRequest() {
    return requests == 0 ? Double.NaN : cpuNs / NS_PER_US / requests;
  }

  /** Returns CPU utilization in percent of one CPU. */
  public double cpuPct() {
    return elapsedNs == 0 ? Double.NaN : 100.0 * cpuNs / elapsedNs;
  }

  /** Returns the number of requests in flight, if it was sampled. */
  public Optional<InFlight> sampledInFlight() {
    return Optional.ofNullable(inFlight);
  }

  /** Returns the schedule statistics; empty for a closed load. */
  public Optional<ScheduleResult> openSchedule() {
    return Optional.ofNullable(schedule);
  }
}
