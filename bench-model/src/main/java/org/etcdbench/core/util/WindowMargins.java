package org.etcdbench.core.util;

import java.time.Duration;

/**
 * Limits how long a closed load continues for its slowest client: before its window opens, before
 * it closes, and after it has closed. Each wait ends once both limits are used up.
 */
public final class WindowMargins {
  /** Clients of equal speed need one round of requests. The second allows for their variation. */
  private static final int ROUNDS = 2;

  /** The ramp-up takes one round, and ends with another in flight. */
  private static final int RAMP_UP_ROUNDS = 2;

  /** A quarter of the window covers any request in a window of five times the latency. */
  private static final int WINDOW_PARTS = 4;

  /** The time of all three waits, in percent of a timed window. */
  public static final int MAX_EXTENSION_PCT = 3 * 100 / WINDOW_PARTS;

  private WindowMargins() {}

  /** The requests that may be sent during one wait. */
  public static long requests(int clients) {
    return (long) ROUNDS * clients;
  }

  /** The time of one wait of a timed window. A counted window has only the limit on requests. */
  public static Duration time(Duration window) {
    return window.dividedBy(WINDOW_PARTS);
  }

  /** The most requests that are sent before a counted window. */
  public static long leadInRequests(int clients) {
    return (long) RAMP_UP_ROUNDS * clients + requests(clients);
  }

  /** The most requests that are sent before and after a counted window. */
  public static long unmeasuredRequests(int clients) {
    return leadInRequests(clients) + requests(clients);
  }
}
