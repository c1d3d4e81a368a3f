package org.etcdbench.core.load.schedule;

import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Rate;

/**
 * The intended send time of each request of an open load. Immutable.
 *
 * <p>Request n is due at Λ⁻¹(aₙ), rounded to the nearest nanosecond, where Λ(t) = ∫λ is the
 * expected number of requests by time t. aₙ is n for constant arrivals, or the n-th arrival of a
 * unit-rate Poisson process, which this mapping gives the rate λ(t) (Çinlar, "Introduction to
 * Stochastic Processes", 1975, chapter 4).
 */
public final class Schedule {
  /** The capacity of an unbounded schedule: more than three years at the maximum rate. */
  public static final long MAX_REQUESTS = 1L << 50;

  private final DueTimes global;
  private final long first;
  private final long stride;

  private Schedule(DueTimes global, long first, long stride) {
    this.global = global;
    this.first = first;
    this.stride = stride;
  }

  /**
   * Creates the schedule of a load.
   *
   * @param seed the random seed; used only for Poisson arrivals
   */
  public static Schedule of(OpenLoad load, long seed) {
    return new Schedule(times(load.rate(), load.arrival(), seed), 0, 1);
  }

  private static DueTimes times(Rate rate, Arrival arrival, long seed) {
    boolean poisson = arrival == Arrival.POISSON;
    if (rate instanceof Rate.Constant constant) {
      return poisson
          ? new PoissonTimes(new PoissonProcess(seed), new EndlessPace(constant.perSec()))
          : new EndlessEvenTimes(constant.perSec());
    }
    PhasePace pace = new PhasePace(((Rate.Phases) rate).phases());
    return poisson ? new PoissonTimes(new PoissonProcess(seed), pace) : new PhasedEvenTimes(pace);
  }

  /**
   * Returns the share of generator {@code i} of {@code n}: requests i, i + n, i + 2n, …, renumbered
   * from 0. The n shares partition this schedule.
   *
   * @throws IllegalArgumentException unless 0 <= i < n <= 1000000
   */
  public Schedule share(int i, int n) {
    if (n < 1 || n > 1_000_000) {
      throw new IllegalArgumentException("generators must be 1..1000000, got: " + n);
    }
    if (i < 0 || i >= n) {
      throw new IllegalArgumentException("generator must be 0.." + (n - 1) + ", got: " + i);
    }
    return new Schedule(
        global,
        Math.addExact(first, Math.multiplyExact((long) i, stride)),
        Math.multiplyExact(stride, (long) n));
  }

  /** Returns a new cursor at the first request. */
  public Cursor cursor() {
    return cursorFrom(0);
  }

  Cursor cursorFrom(long index) {
    return global.cursor(first + index * stride, stride);
  }
}
