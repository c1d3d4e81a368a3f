package org.etcdbench.api;

import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.run.load.ReceivedRequests;
import org.jspecify.annotations.Nullable;

/**
 * Detects code that starts a request and returns without waiting for it, so that only the
 * submission is timed. It inspects a few calls of one run, to add little to their time.
 * Thread-safe.
 */
final class WaitCheck {
  /** The first calls may connect or load classes, and wait for that. */
  private static final int FIRST_SAMPLE = 10;

  private static final int FIRST_SAMPLES = 100;

  /** Code can begin to wait later, so this many calls follow each further power of two. */
  private static final int LATER_SAMPLES = 32;

  private static final int MIN_SAMPLES = 20;

  /** Code that does not wait for its request still parks on a contended lock now and then. */
  private static final double MAX_WAITING_SHARE = 0.2;

  /**
   * The JVM does not count waits in native I/O. Such a round trip keeps a thread off its CPU for
   * longer than this, even on loopback.
   */
  private static final long MIN_ROUND_TRIP_NS = 20_000;

  /** The thread that a call wakes up often preempts the caller, so few calls may look busy. */
  private static final double MIN_BUSY_SHARE = 0.1;

  private final String name;
  private final AtomicInteger samples = new AtomicInteger();
  private final AtomicInteger waiting = new AtomicInteger();
  private final AtomicInteger busy = new AtomicInteger();

  WaitCheck(String name) {
    this.name = name;
  }

  static boolean samples(long callIndex) {
    return callIndex < FIRST_SAMPLE + FIRST_SAMPLES
        ? callIndex >= FIRST_SAMPLE
        : callIndex - Long.highestOneBit(callIndex) < LATER_SAMPLES;
  }

  /**
   * Records a blocking call that succeeded.
   *
   * @param parked whether its thread parked, slept or called {@link Object#wait}
   * @param offCpuNs for how long its thread did not run
   */
  void addBlocking(boolean parked, long offCpuNs) {
    add(parked, !parked && offCpuNs < MIN_ROUND_TRIP_NS);
  }

  /**
   * Records an asynchronous call that succeeded.
   *
   * @param doneAtOnce whether its stage was complete when the call returned it
   * @param offCpuNs for how long its thread did not run until then
   * @param value the stage's value
   */
  void addAsync(boolean doneAtOnce, long offCpuNs, @Nullable Object value) {
    // as in thenApply(read -> kv.put(...)), where thenCompose was meant
    boolean nested = value instanceof Future<?> || value instanceof CompletionStage<?>;
    boolean pending = nested && !(value instanceof Future<?> future && future.isDone());
    // on a busy machine, a response can arrive before the thread that sent its request runs again
    add(!doneAtOnce && !nested, pending || (doneAtOnce && offCpuNs < MIN_ROUND_TRIP_NS));
  }

  private void add(boolean waited, boolean surelyDidNotWait) {
    waiting.addAndGet(waited ? 1 : 0);
    busy.addAndGet(surelyDidNotWait ? 1 : 0);
    samples.incrementAndGet();
  }

  /**
   * Returns a finding if most calls did not wait.
   *
   * @param advice how the code can wait
   * @param received asked only in that case; empty if the requests cannot be counted
   */
  Optional<Finding> finding(String advice, Supplier<Optional<ReceivedRequests>> received) {
    int all = samples.get();
    return all >= MIN_SAMPLES
            && waiting.get() <= MAX_WAITING_SHARE * all
            && busy.get() >= MIN_BUSY_SHARE * all
        ? Optional.of(notWaiting(advice, received.get()))
        : Optional.empty();
  }

  private Finding notWaiting(String advice, Optional<ReceivedRequests> received) {
    String calls = "calls of " + name;
    if (received.filter(ReceivedRequests::forHalfOfCalls).isPresent()) {
      return new Finding(
          Finding.Code.REQUESTS_NOT_AWAITED,
          calls
              + " sent requests without waiting for them, so their latency omits etcd's part; "
              + advice);
    }
    if (received.filter(count -> count.calls() > 0 && count.requests() == 0).isPresent()) {
      return new Finding(
          Finding.Code.CODE_SENT_NOTHING,
          calls + " sent no request for keys, leases or locks, so they measure only the code");
    }
    return new Finding(
        Finding.Code.CODE_DID_NOT_WAIT,
        calls
            + " ended without waiting for a response, so their latency may omit etcd's part; "
            + advice);
  }
}
