package org.etcdbench.core.cluster.existing;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.cluster.LateWrites;
import org.etcdbench.core.cluster.NotPermittedException;
import org.etcdbench.core.time.Time;

/**
 * Deletes the keys of a run so that they stay away. A member that stood still has writes of ours in
 * its sockets, and applies them when it goes on, after the keys were deleted through others; so
 * does a former leader with what other members had passed on to it. So, if a write ended without an
 * answer, keys are deleted until all members serve again and no key comes any more.
 */
final class KeyCleanup {
  /** How long members are waited for: nobody wants to wait for one that is gone for good. */
  static final Duration PATIENCE = Duration.ofSeconds(40);

  /** The same after Ctrl-C, when the whole command has 60 s. */
  static final Duration HURRY = Duration.ofSeconds(10);

  /** How long no key may come: a member that goes on has read its sockets in a fraction of it. */
  static final Duration QUIET = Duration.ofSeconds(2);

  /** A load goes on for up to as long while a member is silent. */
  private static final Duration BEFORE = Duration.ofSeconds(15);

  private static final int MOST_DELETIONS = 5;

  private static final Duration POLL = Duration.ofMillis(500);

  private final Keys keys;
  private final LateWrites lateWrites;
  private final Silence silence;
  private final Time time;
  private final Consumer<String> tell;

  /**
   * A cleanup, not yet begun.
   *
   * @param tell gets a sentence if it takes long
   */
  KeyCleanup(Keys keys, LateWrites lateWrites, Silence silence, Time time, Consumer<String> tell) {
    this.keys = keys;
    this.lateWrites = lateWrites;
    this.silence = silence;
    this.time = time;
    this.tell = tell;
  }

  /** The keys of the run. */
  interface Keys {
    /** How many there are. */
    long count() throws ClusterException;

    /** Deletes those that are there. */
    void delete() throws ClusterException;
  }

  /** Knows which members may hold something back. */
  interface Silence {
    /** Those that do not serve now, each as a sentence; none if all do. */
    List<String> now() throws InterruptedException;

    /** Whether packets to one of them got lost, as when its machine stands still. */
    boolean packetsLost();
  }

  /**
   * Deletes them.
   *
   * @param patience how long members are waited for
   * @throws ClusterException if some are left, or may come back
   */
  void run(Duration patience) throws ClusterException, InterruptedException {
    long startedNs = time.nanoTime();
    if (deleted() && !lateWrites.expected()) {
      return;
    }
    awaitAll(startedNs, patience);
    long untilNs = time.nanoTime() + quiet(time.nanoTime() - startedNs).toNanos();
    int deletions = 0;
    while (deletions < MOST_DELETIONS) {
      time.sleep(QUIET);
      awaitAll(startedNs, patience);
      if (keys.count() > 0) {
        keys.delete();
        deletions++;
      } else if (time.nanoTime() - untilNs >= 0) {
        return;
      }
    }
    throw new ClusterException("keys reappeared after each of " + deletions + " deletions");
  }

  /**
   * Deletes the keys once, without waiting for members that are known to be down.
   *
   * @throws ClusterException if keys remain or may reappear
   */
  void runWithout(List<String> down) throws ClusterException {
    String cause = String.join(", ", down) + " could not serve requests, so ";
    if (!deleted()) {
      throw new ClusterException(cause + "the keys were not deleted");
    }
    if (lateWrites.expected()) {
      throw new ClusterException(cause + "writes sent earlier may still be applied");
    }
  }

  /** Returns whether that could be done: members that cannot now may be able to soon. */
  private boolean deleted() throws NotPermittedException {
    try {
      keys.delete();
      return true;
    } catch (NotPermittedException e) {
      throw e;
    } catch (ClusterException e) {
      return false;
    }
  }

  /**
   * TCP sends again what got lost, after pauses that double each time: so at most as long after a
   * silence as that has lasted.
   */
  private Duration quiet(long silentNs) {
    return silence.packetsLost() ? Duration.ofNanos(silentNs).plus(BEFORE) : QUIET;
  }

  private void awaitAll(long startedNs, Duration patience)
      throws ClusterException, InterruptedException {
    List<String> silent = silence.now();
    if (!silent.isEmpty()) {
      tell.accept(
          String.join("; ", silent)
              + "; waiting up to "
              + patience.toSeconds()
              + " s because writes sent earlier may still be applied");
    }
    while (!silent.isEmpty()) {
      if (time.nanoTime() - startedNs >= patience.toNanos()) {
        keys.delete();
        throw new ClusterException(
            String.join("; ", silent)
                + "; still no response "
                + patience.toSeconds()
                + " s after the load ended, so writes sent earlier may still be applied");
      }
      time.sleep(POLL);
      silent = silence.now();
    }
  }
}
