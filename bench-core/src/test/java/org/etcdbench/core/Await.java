package org.etcdbench.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.etcdbench.core.time.Time;

/** Waits for something that another thread or process does. */
public final class Await {
  /** Only a hang reaches it, however slow the machine is. */
  private static final Duration LIMIT = Duration.ofSeconds(60);

  private static final Duration POLL = Duration.ofMillis(20);

  private Await() {}

  /** What is waited for. */
  public interface Condition<E extends Exception> {
    boolean holds() throws E, InterruptedException;
  }

  /** Returns when the condition holds, and fails the test if it never does. */
  public static <E extends Exception> void until(String what, Condition<E> condition)
      throws E, InterruptedException {
    until(what, condition, LIMIT);
  }

  /** The same, where the product promises a time limit. */
  public static <E extends Exception> void until(
      String what, Condition<E> condition, Duration limit) throws E, InterruptedException {
    until(what, condition, limit, POLL);
  }

  /** The same for a condition that is expensive to check. */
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
