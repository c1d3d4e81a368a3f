package org.etcdbench.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.etcdbench.core.time.Time;

/** Waits for something that another thread or process does. */
public final class Await {
  /**
   * Long enough that only a hang times out. On a busy machine, starting members over SSH can take
   * more than a minute.
   */
  public static final Duration LIMIT = Duration.ofSeconds(170);

  private static final Duration POLL = Duration.ofMillis(20);

  private Await() {}

  public interface Condition<E extends Exception> {
    boolean holds() throws E, InterruptedException;
  }

  /** Returns when the condition holds, and fails the test if it never does. */
  public static <E extends Exception> void until(String what, Condition<E> condition)
      throws E, InterruptedException {
    until(what, condition, LIMIT);
  }

  /** Waits with a custom timeout, for behavior that has a guaranteed time limit. */
  public static <E extends Exception> void until(
      String what, Condition<E> condition, Duration limit) throws E, InterruptedException {
    until(what, condition, limit, POLL);
  }

  /** Waits with a custom polling interval, for conditions that are expensive to check. */
  public static <E extends Exception> void until(
      String what, Condition<E> condition, Duration limit, Duration poll)
      throws E, InterruptedException {
    long startedNs = Time.SYSTEM.nanoTime();
    while (!condition.holds()) {
      assertThat(Duration.ofNanos(Time.SYSTEM.nanoTime() - startedNs))
          .as("waiting for %s", what)
          .isLessThan(limit);
      Time.SYSTEM.sleep(poll);
    }
  }
}
