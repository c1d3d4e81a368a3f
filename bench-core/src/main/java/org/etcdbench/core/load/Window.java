package org.etcdbench.core.load;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.etcdbench.core.scenario.IterationLength;

/**
 * Decides from completion times which requests of a closed load are measured. The window opens
 * after all clients have started and as many requests as clients have completed. This excludes
 * ramp-up and tail, so that Little's law holds. Only the window of an exact number of requests
 * covers the whole load. Thread-safe.
 */
final class Window {
  private static final long UNSET = Long.MIN_VALUE;

  /** The slowest requests to throttled members take about three times the mean. */
  private static final int SETTLING_ROUNDS = 4;

  private final long leadIn;
  private final long settlingNs;
  private final IterationLength length;
  private final AtomicLong ended = new AtomicLong();
  private final AtomicLong admitted = new AtomicLong();
  private volatile long firstEndNs = UNSET;
  private volatile long openedNs = UNSET;
  private volatile long closedNs = UNSET;
  private volatile boolean cutOff;

  /**
   * Creates a window. Throttled members complete requests in bursts, so with a settling time the
   * window opens and closes on whole rounds of requests, because cutting a burst would omit the
   * other clients' waiting time.
   *
   * @param settling time for queues to form before a timed window opens; zero for an ordinary
   *     window
   */
  Window(int clients, IterationLength length, Duration settling) {
    this.settlingNs = settling.toNanos();
    this.leadIn = length.exact() ? 0 : clients;
    this.length = length;
  }

  /** Call before any client starts. */
  void loadStarts(long atNs) {
    if (length.exact()) {
      openedNs = atNs;
    }
  }

  /** Whether another request may be sent. Call once before each request. */
  boolean admitsRequest() {
    return !closed()
        && !(length instanceof IterationLength.Requests total
            && total.exact()
            && admitted.incrementAndGet() > total.count());
  }

  /**
   * Whether a completed request is measured. Call once per request after all clients have started.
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
    // A lower rank still counts if it arrives later from a slower thread.
    return rank < leadIn + count || end(doneNs);
  }

  private boolean countsByTime(long doneNs, long durationNs) {
    if (openedNs == UNSET) {
      // Requests that complete while the window is opening still belong to the lead-in.
      if (ended.incrementAndGet() == leadIn) {
        openedNs = doneNs;
      }
      return false;
    }
    if (closed()) {
      return false;
    }
    // The first completion past the duration closes the window and is counted. Closing between
    // completions would add time that no counted request covers.
    boolean over = doneNs - openedNs >= durationNs;
    return over ? end(doneNs) : true;
  }

  /** Closes the window early if it is still open, excluding later completions. */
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

  /** Whether the window was open at the given past time. */
  boolean holds(long atNs) {
    return opened() && atNs - openedNs >= 0 && (!closed() || atNs - closedNs < 0);
  }

  boolean opened() {
    return openedNs != UNSET;
  }

  boolean closed() {
    return closedNs != UNSET;
  }

  /** The time at which the window opened, or {@code otherNs} if it never did. */
  long openedNsOr(long otherNs) {
    return opened() ? openedNs : otherNs;
  }

  /** Nanoseconds since the window opened, or 0 for an earlier time. */
  long sinceOpenedNs(long atNs) {
    long from = openedNs;
    return from == UNSET ? 0 : Math.max(0, atNs - from);
  }

  /** Length of the closed window; 0 if it never opened. */
  long lengthNs() {
    return opened() && closed() ? Math.max(0, closedNs - openedNs) : 0;
  }
}
