package org.etcdbench.core.util;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** How often the lean driver looks for calls that have timed out. */
public final class DeadlineTicks {
  private static final long MIN_NS = TimeUnit.MILLISECONDS.toNanos(1);
  private static final long MAX_NS = TimeUnit.MILLISECONDS.toNanos(50);

  private DeadlineTicks() {}

  /** 1% of the timeout, within limits. */
  public static long periodNs(Duration timeout) {
    return Math.max(MIN_NS, Math.min(MAX_NS, timeout.toNanos() / 100));
  }
}
