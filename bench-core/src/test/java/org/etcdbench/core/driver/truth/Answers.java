package org.etcdbench.core.driver.truth;

import java.util.PriorityQueue;
import org.etcdbench.core.time.Time;

/** A queue of pending responses, ordered by due time. Not thread-safe. */
final class Answers {
  private final PriorityQueue<Pending> queue =
      new PriorityQueue<>(
          (a, b) -> {
            int byTime = Long.signum(a.step.dueNs() - b.step.dueNs());
            return byTime == 0 ? Long.compare(a.order, b.order) : byTime;
          });
  private long added;

  /** A response that is not yet due. */
  private static final class Pending {
    final long order;
    final Step step;
    final Due due;

    Pending(long order, Step step, Due due) {
      this.order = order;
      this.step = step;
      this.due = due;
    }
  }

  /** Answers a request. */
  @FunctionalInterface
  interface Due {
    void answer();
  }

  void add(Step step, Due due) {
    queue.add(new Pending(added++, step, due));
  }

  boolean isEmpty() {
    return queue.isEmpty();
  }

  /** The time until the next response is due; negative if late. The queue must not be empty. */
  long delayNs(long nowNs) {
    return queue.element().step.dueNs() - nowNs;
  }

  /** Sends all due responses. */
  void answerDue() {
    while (!queue.isEmpty() && delayNs(Time.SYSTEM.nanoTime()) <= 0) {
      queue.remove().due.answer();
    }
  }
}
