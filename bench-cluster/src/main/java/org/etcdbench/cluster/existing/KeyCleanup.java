package org.etcdbench.cluster.existing;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.LateWrites;
import org.etcdbench.cluster.NotPermittedException;
import org.etcdbench.core.time.Time;

/**
 * Deletes a run's keys and ensures that they do not reappear. A stalled member applies buffered
 * writes when it resumes, possibly after the deletion, as does a former leader with forwarded
 * writes. After any unacknowledged write, deletion therefore repeats until all members respond and
 * no new keys appear.
 */
final class KeyCleanup {
  /** The maximum wait for unresponsive members, which may never return. */
  static final Duration MAX_WAIT = Duration.ofSeconds(40);

  /** The maximum wait after Ctrl-C, when the whole command has 60 s to exit. */
  static final Duration MAX_WAIT_AFTER_INTERRUPT = Duration.ofSeconds(10);

  /** The required time without new keys. A resumed member drains its sockets much faster. */
  static final Duration QUIET = Duration.ofSeconds(2);

  /** The longest time that a load continues while a member is unresponsive. */
  private static final Duration MAX_STALL_UNDER_LOAD = Duration.ofSeconds(15);

  private static final int MAX_DELETIONS = 5;

  private static final Duration POLL = Duration.ofMillis(500);

  private final Keys keys;
  private final LateWrites lateWrites;
  private final StallDetector stalls;
  private final Time time;
  private final Consumer<String> report;

  /**
   * Creates a cleanup.
   *
   * @param report receives a message if the cleanup has to wait
   */
  KeyCleanup(
      Keys keys, LateWrites lateWrites, StallDetector stalls, Time time, Consumer<String> report) {
    this.keys = keys;
    this.lateWrites = lateWrites;
    this.stalls = stalls;
    this.time = time;
    this.report = report;
  }

  /** The keys of the run. */
  interface Keys {
    long count() throws ClusterException;

    void delete() throws ClusterException;
  }

  /** Detects members that may still hold buffered writes. */
  interface StallDetector {
    /** Returns a message for each currently unresponsive member. */
    List<String> now() throws InterruptedException;

    /** Whether packets to a member were lost, for example because its host froze. */
    boolean packetsLost();
  }

  /**
   * Deletes the keys.
   *
   * @param patience the maximum wait for unresponsive members
   * @throws ClusterException if keys remain or may reappear
   */
  void run(Duration patience) throws ClusterException, InterruptedException {
    long startedNs = time.nanoTime();
    if (tryDelete() && !lateWrites.expected()) {
      return;
    }
    awaitAll(startedNs, patience);
    long untilNs = time.nanoTime() + quiet(time.nanoTime() - startedNs).toNanos();
    int deletions = 0;
    while (deletions < MAX_DELETIONS) {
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
    if (!tryDelete()) {
      throw new ClusterException(cause + "the keys were not deleted");
    }
    if (lateWrites.expected()) {
      throw new ClusterException(cause + "writes sent earlier may still be applied");
    }
  }

  /** Tries to delete the keys; returns false on a possibly transient failure. */
  private boolean tryDelete() throws NotPermittedException {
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
   * TCP retransmits with exponential backoff, so a lost write can arrive as long after an outage as
   * the outage lasted.
   */
  private Duration quiet(long silentNs) {
    return stalls.packetsLost() ? Duration.ofNanos(silentNs).plus(MAX_STALL_UNDER_LOAD) : QUIET;
  }

  private void awaitAll(long startedNs, Duration patience)
      throws ClusterException, InterruptedException {
    List<String> silent = stalls.now();
    if (!silent.isEmpty()) {
      report.accept(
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
      silent = stalls.now();
    }
  }
}
