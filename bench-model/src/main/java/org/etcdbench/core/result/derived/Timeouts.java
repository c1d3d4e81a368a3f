package org.etcdbench.core.result.derived;

import java.time.Duration;
import org.etcdbench.core.result.OutcomeResult;
import org.etcdbench.core.scenario.Outcome;

/** Recognizes the requests that got no answer in time, whether the client or etcd gave up. */
public final class Timeouts {
  /**
   * etcd gives up after 5 s and two election timeouts, and reports "request timed out" with the
   * status UNAVAILABLE.
   */
  private static final long SERVER_TIMEOUT_NS = Duration.ofSeconds(5).toNanos();

  private Timeouts() {}

  public static boolean isOne(Outcome outcome, long serviceNs) {
    return outcome == Outcome.TIMEOUT || (outcome != Outcome.OK && serviceNs > SERVER_TIMEOUT_NS);
  }

  /** How many of these requests timed out. */
  public static long count(OutcomeResult requests) {
    return switch (requests.outcome()) {
      case OK -> 0;
      case TIMEOUT -> requests.count();
      default -> requests.service().countAbove(SERVER_TIMEOUT_NS);
    };
  }
}
