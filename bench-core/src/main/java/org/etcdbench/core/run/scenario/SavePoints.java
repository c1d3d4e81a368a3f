package org.etcdbench.core.run.scenario;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.time.Time;

/**
 * Decides when a long run saves what it has measured. A write could disturb members on the same
 * disk, so none takes place during an iteration of a minute or less, or in a run that short.
 */
final class SavePoints {
  /** Leaves room for the lead-in and lead-out of an iteration of one minute. */
  private static final Duration FIRST = Duration.ofSeconds(62);

  /** With the 15 s that a second takes to finish, a killed process loses less than a minute. */
  private static final Duration PERIOD = Duration.ofSeconds(30);

  private final Time time;
  private volatile long nextNs;
  private volatile boolean saved;

  /** A thread that saves. */
  interface Saver {
    /** Waits for a save in progress. */
    void stop();
  }

  /** Counts the run's time from now. */
  SavePoints(Time time) {
    this.time = time;
    this.nextNs = time.nanoTime() + FIRST.toNanos();
  }

  /** Saves if that would be due by the end of an iteration. Call while no load is running. */
  void beforeIteration(IterationLength length, Runnable save) {
    long lengthNs = length instanceof IterationLength.Time timed ? timed.duration().toNanos() : 0;
    if (time.nanoTime() + lengthNs - nextNs >= 0) {
      save(save);
    }
  }

  /** Saves periodically on another thread, if the iteration that starts now lasts long enough. */
  Saver duringIteration(Runnable save) {
    long firstNs = time.nanoTime() + FIRST.toNanos();
    Thread thread = new Thread(() -> saveFrom(firstNs, save), "saver");
    thread.setDaemon(true);
    thread.start();
    return () -> {
      thread.interrupt();
      Uninterruptibles.joinUninterruptibly(thread);
    };
  }

  /** Whether the run has lasted long enough to be saved. */
  boolean isLongRun() {
    return saved;
  }

  private void saveFrom(long firstNs, Runnable save) {
    try {
      time.sleepUntil(firstNs);
      while (!Thread.currentThread().isInterrupted()) {
        save(save);
        time.sleepUntil(nextNs);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void save(Runnable save) {
    saved = true;
    save.run();
    nextNs = time.nanoTime() + PERIOD.toNanos();
  }
}
