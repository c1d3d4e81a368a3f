package org.etcdbench.core.load;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.util.WindowMargins;
import org.jspecify.annotations.Nullable;

/**
 * Decides which requests of a closed load are measured: those that start while the window is open.
 * The decision precedes the request, so it cannot favor fast or slow ones (Wald's identity).
 *
 * <p>The window opens when every client has completed a request, and a timed one closes when every
 * client has spent its duration on whole requests. Both edges therefore lie between two requests of
 * the slowest client, and slow and fast clients are measured for equally long. The load continues
 * until the measured requests have ended, so that the last ones do not meet an idle cluster. {@link
 * WindowMargins} limits these three waits.
 *
 * <p>The window of an exact number of requests covers the whole load instead, and so does {@link
 * #ofWholeLoad}. Thread-safe.
 */
final class Window {
  /** The consecutive stages of the load. A request belongs to the one in which it starts. */
  enum Stage {
    LEAD_IN,
    OPEN,
    LEAD_OUT,
    /** No further request is sent. */
    ENDED
  }

  private final int clients;
  private final IterationLength length;
  private final boolean wholeLoad;
  private final boolean limitsLeadIn;

  /** Zero for a counted window. */
  private final long durationNs;

  private final long marginNs;
  private final RampUp rampUp;
  private final AtomicLong leadIn = new AtomicLong();
  private final AtomicLong admitted = new AtomicLong();
  private final AtomicLong completed = new AtomicLong();
  private final Wait opening = new Wait();
  private final Wait closing = new Wait();
  private final Wait ending = new Wait();
  private volatile Stage stage = Stage.LEAD_IN;
  private volatile boolean opened;
  private volatile long startedNs;
  private volatile long openedNs;
  private volatile long closedNs;

  /**
   * Creates a window.
   *
   * @param settling time for the queues of throttled members to form before a timed window opens;
   *     zero for other members
   */
  Window(int clients, IterationLength length, Duration settling) {
    this(clients, length, settling, length.exact(), false);
  }

  private Window(
      int clients,
      IterationLength length,
      Duration settling,
      boolean wholeLoad,
      boolean limitsLeadIn) {
    Duration duration =
        length instanceof IterationLength.Time timed ? timed.duration() : Duration.ZERO;
    this.clients = clients;
    this.length = length;
    this.wholeLoad = wholeLoad;
    this.limitsLeadIn = limitsLeadIn;
    this.durationNs = duration.toNanos();
    this.marginNs = WindowMargins.time(duration).toNanos();
    this.rampUp = new RampUp(clients, duration.isZero() ? Duration.ZERO : settling);
  }

  /** A window that opens with the first request, and after which no request is sent. */
  static Window ofWholeLoad(int clients, IterationLength length) {
    return new Window(clients, length, Duration.ZERO, true, false);
  }

  /**
   * A counted window whose requests were announced. It opens without a client that begins late,
   * once the others have sent all requests of the lead-in.
   */
  static Window ofAnnounced(int clients, IterationLength.Requests length) {
    return new Window(clients, length, Duration.ZERO, length.exact(), true);
  }

  /** One client's progress through the stages. Used by one thread at a time. */
  static final class Progress {
    private boolean begun;

    /** The start of the request that was in flight when the window opened. */
    private long fromNs;

    private @Nullable Wait arrivedAt;
  }

  /** Waits for all clients, within the margins. */
  private final class Wait {
    private final AtomicInteger arrived = new AtomicInteger();
    private final AtomicLong requests = new AtomicLong();

    void arrive(Progress client) {
      if (client.arrivedAt != this) {
        client.arrivedAt = this;
        arrived.incrementAndGet();
      }
    }

    /** Counts a request that is about to start, and returns whether the wait is over. */
    boolean isOver(long waitedNs) {
      return arrived.get() == clients
          || (requests.incrementAndGet() > WindowMargins.requests(clients)
              && Math.max(0, waitedNs) >= marginNs);
    }
  }

  /** Call before any client starts. */
  void loadStarts(long atNs) {
    startedNs = atNs;
    if (wholeLoad) {
      open(atNs);
    }
  }

  /** Returns the stage of a client's next request. Call once before each request. */
  Stage admit(Progress client, long startNs) {
    if (stage == Stage.LEAD_IN) {
      if (!opens(client, startNs) && !usedUpLeadIn()) {
        return Stage.LEAD_IN;
      }
      open(startNs);
    }
    if (stage == Stage.OPEN) {
      if (!isFull(client, startNs)) {
        return Stage.OPEN;
      }
      if (length.exact()) {
        return Stage.ENDED;
      }
      close(startNs);
    }
    ending.arrive(client);
    if (wholeLoad || ending.isOver(startNs - closedNs)) {
      end(startNs);
    }
    return stage;
  }

  private boolean opens(Progress client, long startNs) {
    client.fromNs = startNs;
    if (!client.begun) {
      client.begun = true;
      rampUp.clientBegins();
      return false;
    }
    // Both edges then follow a whole round, and so fall at the same point of a burst.
    if (!rampUp.settling()) {
      opening.arrive(client);
    }
    return rampUp.over() && opening.isOver(startNs - startedNs);
  }

  private boolean usedUpLeadIn() {
    if (!limitsLeadIn || leadIn.incrementAndGet() <= WindowMargins.leadInRequests(clients)) {
      return false;
    }
    rampUp.end();
    return true;
  }

  private boolean isFull(Progress client, long startNs) {
    if (length instanceof IterationLength.Requests requests) {
      return admitted.incrementAndGet() > requests.count();
    }
    if (wholeLoad) {
      return startNs - openedNs >= durationNs;
    }
    if (startNs - client.fromNs < durationNs) {
      return false;
    }
    closing.arrive(client);
    return closing.isOver(startNs - openedNs - durationNs);
  }

  /** Notes a completed request, and returns whether it ended after the ramp-up. */
  boolean complete(long doneNs) {
    if (length instanceof IterationLength.Requests total && total.exact()) {
      if (completed.incrementAndGet() == total.count()) {
        end(doneNs);
      }
      return true;
    }
    if (wholeLoad || rampUp.over()) {
      return true;
    }
    if (!ended()) {
      rampUp.completed(doneNs - startedNs);
    }
    return false;
  }

  private synchronized void open(long atNs) {
    if (stage == Stage.LEAD_IN) {
      openedNs = atNs;
      opened = true;
      stage = Stage.OPEN;
    }
  }

  private synchronized void close(long atNs) {
    if (stage == Stage.OPEN) {
      // Another thread may have read the clock earlier than the one that opened the window.
      closedNs = openedNs + Math.max(1, atNs - openedNs);
      stage = Stage.LEAD_OUT;
    }
  }

  /** Ends the load, and closes the window if it is open. */
  synchronized void end(long atNs) {
    close(atNs);
    stage = Stage.ENDED;
  }

  boolean isOpen() {
    return stage == Stage.OPEN;
  }

  /** Whether the window has closed, or will never open. */
  boolean closed() {
    return stage.compareTo(Stage.OPEN) > 0;
  }

  boolean ended() {
    return stage == Stage.ENDED;
  }

  /** Whether the window has reached its length, so that the load only waits for slow clients. */
  boolean reachedItsLength(long nowNs) {
    return closed() || (durationNs > 0 && sinceOpenedNs(nowNs) >= durationNs);
  }

  /** Whether the window was open at the given past time. */
  boolean holds(long atNs) {
    return opened && atNs - openedNs >= 0 && (!closed() || atNs - closedNs < 0);
  }

  /** The share of a completed request's duration during which the window was open. */
  double shareOf(long startNs, long doneNs) {
    if (doneNs == startNs) {
      return holds(startNs) ? 1 : 0;
    }
    long endNs = closed() && closedNs - doneNs < 0 ? closedNs : doneNs;
    return Math.max(0, sinceOpenedNs(endNs) - sinceOpenedNs(startNs)) / (double) (doneNs - startNs);
  }

  /** The time at which the window opened, or {@code otherNs} if it never did. */
  long openedNsOr(long otherNs) {
    return opened ? openedNs : otherNs;
  }

  /** Nanoseconds since the window opened, or 0 for an earlier time. */
  long sinceOpenedNs(long atNs) {
    return opened ? Math.max(0, atNs - openedNs) : 0;
  }

  /** The time between the edges of the closed window; 0 if it never opened. */
  long lengthNs() {
    return sinceOpenedNs(closedNs);
  }
}
