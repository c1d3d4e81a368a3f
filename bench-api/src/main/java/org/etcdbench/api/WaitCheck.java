package org.etcdbench.api;

import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.etcdbench.core.result.Finding;
import org.jspecify.annotations.Nullable;

/**
 * Detects code that starts a request and returns without waiting for it, so that only the
 * submission is timed. It inspects a few calls of one run, to add little to their time.
 * Thread-safe.
 */
final class WaitCheck {
  /** The first calls may connect or load classes, and wait for that. */
  private static final int FIRST_SAMPLE = 10;

  private static final int MAX_SAMPLES = 100;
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
    return callIndex >= FIRST_SAMPLE && callIndex < FIRST_SAMPLE + MAX_SAMPLES;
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
   * @param value the stage's value
   */
  void addAsync(boolean doneAtOnce, @Nullable Object value) {
    // as in thenApply(read -> kv.put(...)), where thenCompose was meant
    boolean nested = value instanceof Future<?> || value instanceof CompletionStage<?>;
    add(!doneAtOnce && !nested, doneAtOnce || nested);
  }

  private void add(boolean waited, boolean surelyDidNotWait) {
    waiting.addAndGet(waited ? 1 : 0);
    busy.addAndGet(surelyDidNotWait ? 1 : 0);
    samples.incrementAndGet();
  }

  /** Returns a finding that ends with the advice, if most calls did not wait. */
  Optional<Finding> finding(String advice) {
    int all = samples.get();
    return all >= MIN_SAMPLES
            && waiting.get() <= MAX_WAITING_SHARE * all
            && busy.get() >= MIN_BUSY_SHARE * all
        ? Optional.of(
            new Finding(
                Finding.Code.CODE_DID_NOT_WAIT,
                "calls of "
                    + name
                    + " ended without waiting for a response, so their latency may omit etcd's part; "
                    + advice))
        : Optional.empty();
  }
}
