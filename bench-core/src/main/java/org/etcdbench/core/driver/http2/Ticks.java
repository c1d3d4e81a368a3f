package org.etcdbench.core.driver.http2;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.etcdbench.core.driver.libraries.LoopTicker;
import org.etcdbench.core.util.DeadlineTicks;
import org.jspecify.annotations.Nullable;

/**
 * A periodic timer shared by all calls on one event loop, so that deadlines need no timers of their
 * own. Uses the loop's ticker, not the benchmark clock.
 */
public final class Ticks {
  private final EventLoop loop;
  private final long tickNs;
  private final long timeoutNs;
  private final List<Runnable> listeners = new ArrayList<>();
  private @Nullable ScheduledFuture<?> timer;
  private long nowNs;

  /**
   * Creates the timer for a loop.
   *
   * @param timeout the call timeout. Expiry is never detected early, and at most 1% or 1 ms late,
   *     whichever is greater, unless the loop is busy
   */
  public Ticks(EventLoop loop, Duration timeout) {
    this.loop = loop;
    this.timeoutNs = timeout.toNanos();
    this.tickNs = DeadlineTicks.periodNs(timeout);
  }

  /** The deadline of a call that starts now, as a ticker reading. */
  long deadlineNs() {
    // Read the ticker, because the last tick is stale after the loop stalls.
    return LoopTicker.nanoTime(loop) + timeoutNs;
  }

  /** Whether this deadline had passed at the last tick. */
  boolean passed(long deadlineNs) {
    return nowNs - deadlineNs >= 0;
  }

  void add(Runnable listener) {
    listeners.add(listener);
    if (timer == null) {
      timer = loop.scheduleWithFixedDelay(this::tick, tickNs, tickNs, TimeUnit.NANOSECONDS);
    }
  }

  void remove(Runnable listener) {
    listeners.remove(listener);
    if (listeners.isEmpty() && timer != null) {
      timer.cancel(false);
      timer = null;
    }
  }

  private void tick() {
    nowNs = LoopTicker.nanoTime(loop);
    for (int i = 0; i < listeners.size(); i++) {
      listeners.get(i).run();
    }
  }
}
