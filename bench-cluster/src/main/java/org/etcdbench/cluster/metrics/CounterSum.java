package org.etcdbench.cluster.metrics;

/** Tracks a counter's increase across process restarts. */
final class CounterSum {
  private double base;
  private double last;
  private double carried;

  /** Starts from the counter's initial value. */
  CounterSum(double base) {
    this.base = base;
    this.last = base;
  }

  /** Records a process restart, which resets the counter to 0. */
  void reset() {
    carried += last - base;
    base = 0;
    last = 0;
  }

  /** Records the latest scraped value. */
  void next(double value) {
    last = value;
  }

  /** The total increase; a lower bound if the process restarted. */
  double increase() {
    return Math.max(0, carried + last - base);
  }
}
