package org.etcdbench.core.driver.libraries;

import io.netty.channel.EventLoop;
import java.lang.reflect.Method;
import java.util.stream.Stream;
import org.etcdbench.core.time.Time;

/** Reads the clock by which an event loop schedules its tasks. */
public final class LoopTicker {
  /** Netty 4.1 has no ticker, and schedules by the system's clock. */
  private static final boolean LOOPS_HAVE_TICKER =
      Stream.of(EventLoop.class.getMethods()).map(Method::getName).anyMatch("ticker"::equals);

  private LoopTicker() {}

  /** Only the difference between two readings has a meaning. */
  public static long nanoTime(EventLoop loop) {
    return LOOPS_HAVE_TICKER ? loop.ticker().nanoTime() : Time.SYSTEM.nanoTime();
  }
}
