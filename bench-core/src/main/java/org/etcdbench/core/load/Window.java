package org.etcdbench.core.load;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.etcdbench.core.scenario.IterationLength;

/**
 * Decides, from the ends of requests alone, which of them an iteration counts. The window opens
 * when, with all clients at work, as many requests have ended as there are clients, so that all are
 * busy from its first moment to its last: neither the start nor the tail of the load is measured,
 * and Little's law holds. Safe for use by several threads.
 */
final class Window {
  private static final long UNSET = Long.MIN_VALUE;

  /** The slowest requests to throttled members take about three times the mean. */
  private static final int SETTLING_ROUNDS = 4;

  private final long leadIn;
  private final long settlingNs;
  private final IterationLength length;
  private final AtomicLong ended = new AtomicLong();
  private volatile long firstEndNs = UNSET;
  private volatile long openedNs = UNSET;
  private volatile long closedNs = UNSET;
  private volatile boolean cutOff;

  Window(int clients, IterationLength length) {
    this(clients, length, Duration.ZERO);
  }

  /**
   * For members that are throttled, and so complete requests in bursts. A window that opened within
   * a burst and closed with the first request of another would leave out everybody else's wait.
   * This one opens as it closes: with the first whole round of requests that ends after a time.
   *
   * @param settling how long queues get to form before a timed window opens; zero for an ordinary
   *     window
   */
  Window(int clients, IterationLength length, Duration settling) {
    this.settlingNs = settling.toNanos();
    this.leadIn = clients;
    this.length = length;
  }

  /**
   * Whether a request that ended now counts; call it once for each, when all clients have begun.
   */
  boolean counts(long doneNs) {
    if (length instanceof IterationLength.Requests requests) {
      return countsByNumber(doneNs, requests.count());
    }
    long durationNs = ((IterationLength.Time) length).duration().toNanos();
    return settlingNs == 0 ? countsByTime(doneNs, durationNs) : countsByRounds(doneNs, durationNs);
  }

  private boolean countsByRounds(long doneNs, long durationNs) {
    if (firstEndNs == UNSET) {
      firstEndNs = doneNs;
    }
    long rank = ended.incrementAndGet();
    boolean roundEnds = rank % leadIn == 0;
    if (openedNs == UNSET) {
      if (roundEnds && rank >= SETTLING_ROUNDS * leadIn && doneNs - firstEndNs >= settlingNs) {
        openedNs = doneNs;
      }
      return false;
    }
    return !closed() && (!roundEnds || doneNs - openedNs < durationNs || end(doneNs));
  }

  private boolean countsByNumber(long doneNs, long count) {
    long rank = ended.incrementAndGet();
    if (rank == leadIn) {
      openedNs = doneNs;
    }
    if (rank <= leadIn || rank > leadIn + count || cutOff) {
      return false;
    }
    // a lower rank may come by later, on a slower thread, and counts still
    return rank < leadIn + count || end(doneNs);
  }

  private boolean countsByTime(long doneNs, long durationNs) {
    if (openedNs == UNSET) {
      // the few that end while the window opens are lead-in still
      if (ended.incrementAndGet() == leadIn) {
        openedNs = doneNs;
      }
      return false;
    }
    if (closed()) {
      return false;
    }
    // the first to end when the time is over closes it and counts: were the window cut off between
    // two ends, its last moments would hold requests under way that nobody counts
    boolean over = doneNs - openedNs >= durationNs;
    return over ? end(doneNs) : true;
  }

  /** Cuts the window off at this moment, unless it is closed; what ends later does not count. */
  synchronized void close(long atNs) {
    cutOff |= end(atNs);
  }

  /** Closes the window at this moment; returns false if it is closed already. */
  private synchronized boolean end(long atNs) {
    if (closedNs != UNSET) {
      return false;
    }
    closedNs = atNs;
    return true;
  }

  /** Whether it was open at this moment, which has passed. */
  boolean holds(long atNs) {
    return opened() && atNs - openedNs >= 0 && (!closed() || atNs - closedNs < 0);
  }

  boolean opened() {
    return openedNs != UNSET;
  }

  boolean closed() {
    return closedNs != UNSET;
  }

  /** When the window opened; the other moment if it never did. */
  long openedNsOr(long otherNs) {
    return opened() ? openedNs : otherNs;
  }

  /** Nanoseconds from the opening to this moment; 0 for what ended while the window opened. */
  long sinceOpenedNs(long atNs) {
    long from = openedNs;
    return from == UNSET ? 0 : Math.max(0, atNs - from);
  }

  /** Length of the closed window; 0 if it never opened. */
  long lengthNs() {
    return opened() && closed() ? Math.max(0, closedNs - openedNs) : 0;
  }
}
