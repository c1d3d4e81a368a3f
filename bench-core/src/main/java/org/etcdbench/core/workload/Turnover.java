package org.etcdbench.core.workload;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Alternates between creating a key and deleting the oldest, so the key count stays constant. Key
 * numbers cycle through a ring of twice that count. Thread-safe.
 */
final class Turnover {
  private final long all;
  private final WorkerShare share;
  private final long count;
  private final int maker;
  private final int deleter;
  private final AtomicLong turns = new AtomicLong();

  /**
   * Creates a turnover of {@code all} keys.
   *
   * @param maker index of the call that creates keys
   * @param deleter index of the call that deletes keys
   * @param share this worker's share; each worker has its own ring, because workers do not
   *     coordinate
   */
  Turnover(long all, int maker, int deleter, WorkerShare share) {
    this.all = all;
    this.share = share;
    this.count = share.of(all);
    this.maker = maker;
    this.deleter = deleter;
  }

  /** Returns the ring size for the given number of live keys. */
  static long numbers(long count) {
    return 2 * count;
  }

  /** Returns whether the call creates or deletes this turnover's keys. */
  boolean isOf(int kind) {
    return kind == maker || kind == deleter;
  }

  /** Claims the next turn, to be passed to {@link #kindOf} and {@link #numberOf}. */
  long next() {
    return turns.getAndIncrement();
  }

  int kindOf(long turn) {
    return turn % 2 == 0 ? maker : deleter;
  }

  /** The number of the key that a turn makes or deletes. */
  long numberOf(long turn) {
    long pair = turn / 2;
    return number(turn % 2 == 0 ? count + pair : pair);
  }

  /**
   * Returns the number of a live key that is not about to be deleted.
   *
   * @param place a 0-based position in the key space
   */
  long liveKeyNumber(long place) {
    return number(turns.get() / 2 + count / 4 + place / share.workers() / 2);
  }

  private long number(long steps) {
    long own = steps % numbers(count);
    return own < count ? share.amongAll(own) : all + share.amongAll(own - count);
  }
}
