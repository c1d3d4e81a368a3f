package org.etcdbench.diagnose.capture;

import java.util.function.BiConsumer;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.KeyGroups;

/** Counts changes per key set and per second. Not thread-safe. */
final class ChangeTally implements BiConsumer<byte[], KeyChange> {
  private static final long NS_PER_S = 1_000_000_000;

  private final KeyGroups<KeySet> sets;
  private final Time time;
  private final long beganNs;
  private long second;
  private long inSecond;
  private long busiestSecond;

  ChangeTally(KeyGroups<KeySet> sets, Time time) {
    this.sets = sets;
    this.time = time;
    this.beganNs = time.nanoTime();
  }

  @Override
  public void accept(byte[] key, KeyChange change) {
    sets.of(key).changed(key, change);
    long now = (time.nanoTime() - beganNs) / NS_PER_S;
    inSecond = now == second ? inSecond + 1 : 1;
    second = now;
    busiestSecond = Math.max(busiestSecond, inSecond);
  }

  /** The peak number of changes in one second. */
  long busiestSecond() {
    return busiestSecond;
  }
}
