package org.etcdbench.cluster;

import java.time.Duration;
import java.util.function.Predicate;
import org.etcdbench.core.time.Time;

/** Retries requests to ride out transient failures, such as an election or a restart. */
public final class Patience {
  private static final int TRIES = 3;

  /** Roughly gRPC's reconnect backoff. */
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private Patience() {}

  /** A blocking request that can be retried. */
  public interface Question<T, E extends Exception> {
    T ask() throws E, InterruptedException;
  }

  /** Makes up to three attempts to get an acceptable result, and returns the last result. */
  public static <T, E extends Exception> T ask(
      Time time, Question<T, E> question, Predicate<T> good) throws E, InterruptedException {
    T answer = question.ask();
    for (int i = 1; i < TRIES && !good.test(answer); i++) {
      time.sleep(PAUSE);
      answer = question.ask();
    }
    return answer;
  }

  /** Makes up to three attempts. A permission error is not retried. */
  public static <T> T ask(Time time, Question<T, ClusterException> question)
      throws ClusterException, InterruptedException {
    for (int i = 1; i < TRIES; i++) {
      try {
        return question.ask();
      } catch (NotPermittedException e) {
        throw e;
      } catch (ClusterException e) {
        time.sleep(PAUSE);
      }
    }
    return question.ask();
  }
}
