package org.etcdbench.core.load;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.workload.Request;
import org.jspecify.annotations.Nullable;

/**
 * One connection's share of an open load: its queue of due requests and its request slots. The
 * pacer enqueues requests. The connection's loop or a completing thread sends them in order while
 * slots are free. One thread owns the lane at a time; other threads increment a counter to make the
 * owner run again.
 */
final class Lane implements Runnable {
  private final OpenLoop loop;
  private final Connection connection;
  private final int maxSlots;
  private final DueQueue due = new DueQueue();
  private final AtomicInteger signals = new AtomicInteger();
  private final AtomicReference<@Nullable Slot> done = new AtomicReference<>();

  // The remaining fields are accessed only by the thread that owns the lane.
  private final List<Slot> free = new ArrayList<>();
  private final LaneTally tally;
  private int slots;
  private long starvedUpTo;

  Lane(OpenLoop loop, Connection connection, int maxSlots, int windows, int kinds) {
    this.loop = loop;
    this.connection = connection;
    this.maxSlots = maxSlots;
    this.tally = new LaneTally(windows, kinds);
  }

  String member() {
    return connection.endpoint().member();
  }

  /** Enqueues a request with its intended send time. Pacer only. */
  void add(long intendedNs) {
    due.add(intendedNs);
    if (signals.getAndIncrement() == 0) {
      connection.loop().execute(this);
    }
  }

  long nanoTime() {
    return loop.nanoTime();
  }

  /** Handles a completed request, on any driver thread. */
  void ended(Slot slot, Outcome outcome, @Nullable String message) {
    loop.record(slot, outcome, message);
    Slot head;
    do {
      head = done.get();
      slot.nextDone = head;
    } while (!done.compareAndSet(head, slot));
    if (signals.getAndIncrement() == 0) {
      run();
    }
  }

  /** Reclaims slots and sends requests until no thread has signaled more work. */
  @Override
  public void run() {
    int seen = signals.get();
    while (seen != 0) {
      reclaimSlots();
      send();
      seen = signals.addAndGet(-seen);
    }
  }

  private void reclaimSlots() {
    Slot slot = done.getAndSet(null);
    while (slot != null) {
      Slot next = slot.nextDone;
      slot.nextDone = null;
      int window = loop.windowOf(slot.intendedNs);
      tally.ended(
          window, slot.requests().kind(), !loop.isWithin(window, slot.doneNs), slot.succeeded);
      free.add(slot);
      slot = next;
    }
  }

  private void send() {
    while (due.size() > 0 && !loop.sendingStopped()) {
      Slot slot = freeSlot();
      if (slot == null) {
        starvedUpTo = due.added();
        return;
      }
      boolean waited = due.taken() < starvedUpTo;
      slot.intendedNs = due.take();
      int window = loop.windowOf(slot.intendedNs);
      Request request = loop.next(slot, window);
      slot.sentNs = loop.nanoTime();
      tally.sent(window, slot.requests().kind(), waited, loop.isWithin(window, slot.sentNs));
      connection.submit(request, slot);
    }
  }

  /** Returns a free slot, or null at the limit. Allocates lazily, because few may be needed. */
  private @Nullable Slot freeSlot() {
    if (!free.isEmpty()) {
      return free.remove(free.size() - 1);
    }
    if (slots == maxSlots) {
      return null;
    }
    slots++;
    return new Slot(this, loop.newRequests());
  }

  /** The number of requests that are due but unsent. Thread-safe. */
  int backlog() {
    return due.size();
  }

  /** The intended time of the oldest unsent request, or {@code otherwiseNs}. Pacer only. */
  long oldestNsOr(long otherwiseNs) {
    return due.firstOr(otherwiseNs);
  }

  /** The number of requests in flight. Thread-safe. */
  int inFlight() {
    return tally.inFlight();
  }

  /**
   * Whether no request is being built or in flight. A request being built has left the backlog, so
   * only the signal counter reveals it. Thread-safe.
   */
  boolean idle() {
    return signals.get() == 0 && inFlight() == 0;
  }

  /** The lane's counters, which are exact once the lane has drained. */
  LaneTally tally() {
    // This volatile read makes the last owner's writes visible.
    signals.get();
    return tally;
  }
}
