package org.etcdbench.cli.run;

import com.google.common.collect.Comparators;
import java.time.Duration;
import org.etcdbench.core.time.Time;

/**
 * Estimates the remaining time of all plans of an experiment, from their planned time and the pace
 * of the completed runs. One thread reports the runs, and any thread may read the estimate.
 */
final class TimeLeft {
  /** The measured pace is used once 1/8 of the planned work is done. */
  private static final int PACE_KNOWN_AFTER = 8;

  private final Time time;
  private Duration planned = Duration.ZERO;
  private Duration done = Duration.ZERO;
  private long firstRunNs;
  private volatile Forecast forecast;

  /**
   * The estimate at the start of a step, which is the warm-up or a run.
   *
   * @param afterStep the part of {@code left} that remains however long the step takes
   */
  private record Forecast(long atNs, Duration left, Duration afterStep) {}

  TimeLeft(Time time) {
    this.time = time;
    this.forecast = new Forecast(time.nanoTime(), Duration.ZERO, Duration.ZERO);
  }

  /** Changes the planned time of all runs; the difference may be negative. */
  void plan(Duration difference) {
    planned = planned.plus(difference);
  }

  void warmupStarted(Duration expected) {
    forecast = new Forecast(time.nanoTime(), planned.plus(expected), planned);
  }

  /**
   * Records the start of a run, or of several simultaneous ones.
   *
   * @param longest how long they should take at the planned pace, with the start of their members
   */
  void runStarted(Duration longest) {
    long nowNs = time.nanoTime();
    if (done.isZero()) {
      firstRunNs = nowNs;
    }
    // the first runs say little about the pace, because they include starting members
    boolean paceKnown =
        !done.isZero() && done.multipliedBy(PACE_KNOWN_AFTER).compareTo(planned) >= 0;
    double pace = paceKnown ? (double) (nowNs - firstRunNs) / done.toNanos() : 1;
    Duration left = planned.minus(done);
    forecast = new Forecast(nowNs, scaled(left, pace), scaled(left.minus(longest), pace));
  }

  private static Duration scaled(Duration duration, double factor) {
    return Duration.ofMillis(Math.max(0, Math.round(duration.toMillis() * factor)));
  }

  /** Records that the current run needs at least this long, however slowly it has started. */
  void runNeeds(Duration rest) {
    Duration afterStep = forecast.afterStep();
    forecast =
        new Forecast(time.nanoTime(), Comparators.max(get(), afterStep.plus(rest)), afterStep);
  }

  /** Records the end of a run, with its part of the planned time. */
  void runEnded(Duration share) {
    done = done.plus(share);
  }

  /** The remaining time; negative if the last run takes longer than expected. */
  Duration get() {
    Forecast latest = forecast;
    Duration left = latest.left().minusNanos(time.nanoTime() - latest.atNs());
    return latest.afterStep().isZero() ? left : Comparators.max(left, latest.afterStep());
  }

  /** The time that will remain when the current run has ended. */
  Duration afterRun() {
    return forecast.afterStep();
  }
}
