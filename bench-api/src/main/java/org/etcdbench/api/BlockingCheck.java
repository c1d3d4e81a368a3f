package org.etcdbench.api;

import java.util.Optional;
import java.util.function.Supplier;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.time.Time;

/**
 * Detects code that blocks the thread on which it should only start a call. Elapsed time alone
 * cannot show this, because a busy machine also delays the thread. One thread makes the calls.
 */
final class BlockingCheck {

  /** Shorter waits occur on contended locks within client libraries. */
  private static final long MIN_WAIT_NS = 100_000;

  /** Waiting matters in this share of the calls, or of the time. */
  private static final double MATERIAL_SHARE = 0.2;

  /** The JVM does not count waits in native I/O. They show as time without CPU in most calls. */
  private static final long MIN_OFF_CPU_NS = 1_000_000;

  private static final double OFF_CPU_SHARE = 0.8;
  private static final int MIN_OFF_CPU_CALLS = 10;

  private final String name;
  private final Time time;
  private volatile Tally tally = new Tally(0, 0, 0, 0, 0, 0);

  private volatile boolean stuck;

  private record Tally(
      long calls, long waits, long waitedNs, long offCpuCalls, long firstNs, long lastNs) {}

  BlockingCheck(String name, Time time) {
    this.name = name;
    this.time = time;
  }

  <T> T around(Supplier<T> call) {
    ThreadUse before = ThreadUse.now();
    long beganNs = time.nanoTime();
    try {
      return call.get();
    } finally {
      long endedNs = time.nanoTime();
      long tookNs = endedNs - beganNs;
      boolean slow = tookNs >= MIN_WAIT_NS;
      long offCpuNs = slow ? tookNs - (ThreadUse.currentCpuNs() - before.cpuNs()) : 0;
      add(slow && ThreadUse.currentWaits() > before.waits(), tookNs, offCpuNs, endedNs);
    }
  }

  /** The first call only starts the clock, because it may connect or load classes. */
  void add(boolean waited, long tookNs, long offCpuNs, long endedNs) {
    Tally was = tally;
    tally =
        was.calls() == 0
            ? new Tally(1, 0, 0, 0, endedNs, endedNs)
            : new Tally(
                was.calls() + 1,
                was.waits() + (waited ? 1 : 0),
                was.waitedNs() + (waited ? tookNs : 0),
                was.offCpuCalls() + (offCpuNs >= MIN_OFF_CPU_NS ? 1 : 0),
                was.firstNs(),
                endedNs);
  }

  /** Records that a call has not returned within its timeout. Thread-safe. */
  void stuck() {
    stuck = true;
  }

  boolean isStuck() {
    return stuck;
  }

  Optional<Finding> finding() {
    Tally all = tally;
    boolean waited =
        all.waits() > 1
            && (all.waits() >= MATERIAL_SHARE * all.calls()
                || all.waitedNs() >= MATERIAL_SHARE * (all.lastNs() - all.firstNs()));
    boolean inNativeCode =
        all.offCpuCalls() >= Math.max(MIN_OFF_CPU_CALLS, OFF_CPU_SHARE * all.calls());
    return stuck || waited || inNativeCode
        ? Optional.of(
            new Finding(
                Finding.Code.CODE_BLOCKED,
                name
                    + " blocks, so its calls waited for each other; use measureBlocking instead of measure"))
        : Optional.empty();
  }
}
