package org.etcdbench.core.workload;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Keys that are made and deleted in turn, so that there are always as many: each deletion takes the
 * oldest one. Their numbers go round in a circle that is twice as long. Safe for use by several
 * threads.
 */
final class Turnover {
  private final long all;
  private final WorkerShare share;
  private final long count;
  private final int maker;
  private final int deleter;
  private final AtomicLong turns = new AtomicLong();

  /**
   * Of so many keys.
   *
   * @param maker the kind of request that makes them
   * @param deleter the kind that deletes them
   * @param share each worker has a circle of its own, as it knows nothing of the turns of others
   */
  Turnover(long all, int maker, int deleter, WorkerShare share) {
    this.all = all;
    this.share = share;
    this.count = share.of(all);
    this.maker = maker;
    this.deleter = deleter;
  }

  /** How many numbers keys may have, when so many exist. */
  static long numbers(long count) {
    return 2 * count;
  }

  /** Whether the requests of this kind take turns. */
  boolean isOf(int kind) {
    return kind == maker || kind == deleter;
  }

  /** Takes the next turn, which {@link #kindOf} and {@link #numberOf} explain. */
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
   * The number of a key that exists, and will for some time.
   *
   * @param place of it among all keys, 0..count − 1
   */
  long living(long place) {
    return number(turns.get() / 2 + count / 4 + place / share.workers() / 2);
  }

  private long number(long steps) {
    long own = steps % numbers(count);
    return own < count ? share.amongAll(own) : all + share.amongAll(own - count);
  }
}
