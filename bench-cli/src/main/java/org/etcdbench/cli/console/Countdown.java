package org.etcdbench.cli.console;

import com.google.common.collect.Comparators;
import java.time.Duration;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.Units;

/** A remaining time that falls by one second each second. Thread-safe. */
public final class Countdown {
  /**
   * An estimate changes with every run, and a clock that followed each change would be restless.
   */
  private static final Duration MIN_CORRECTION = Duration.ofSeconds(3);

  /** Nor is an error corrected that is less than this fraction of the estimate. */
  private static final int MIN_CORRECTION_DIVISOR = 10;

  private final Time time;
  private long endNs;

  public Countdown(Time time, Duration left) {
    this.time = time;
    this.endNs = time.nanoTime() + left.toNanos();
  }

  /** Continues from a new estimate if that differs materially from the time shown. */
  public synchronized void correct(Duration estimate) {
    Duration tolerated =
        Comparators.max(MIN_CORRECTION, estimate.dividedBy(MIN_CORRECTION_DIVISOR));
    if (estimate.minus(left()).abs().compareTo(tolerated) > 0) {
      restart(estimate);
    }
  }

  public synchronized void restart(Duration left) {
    endNs = time.nanoTime() + left.toNanos();
  }

  /** The remaining time, which is negative after the end. */
  public synchronized Duration left() {
    return Duration.ofNanos(endNs - time.nanoTime());
  }

  /** Such as {@code 00:01:49 left}. After zero, it counts up. */
  public String text() {
    return text("");
  }

  /** Like {@link #text()}, for an upper bound. */
  public String textOfBound() {
    return text("at most ");
  }

  private String text(String qualifier) {
    Duration left = left();
    return left.compareTo(Duration.ofSeconds(-1)) <= 0
        ? Units.clock(left.negated()) + " longer than expected"
        : qualifier + Units.clock(Comparators.max(left, Duration.ZERO)) + " left";
  }
}
