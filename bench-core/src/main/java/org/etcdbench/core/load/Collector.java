package org.etcdbench.core.load;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import org.etcdbench.core.time.Time;

/** Merges recordings periodically on a separate thread, so that pacing is not delayed. */
final class Collector {
  private final Time time;
  private final Duration period;
  private final Runnable collect;
  private final Thread thread = new Thread(this::run, "collector");

  private Collector(Time time, Duration period, Runnable collect) {
    this.time = time;
    this.period = period;
    this.collect = collect;
    thread.setDaemon(true);
  }

  /** Starts running {@code collect} once per period. */
  static Collector start(Time time, Duration period, Runnable collect) {
    Collector collector = new Collector(time, period, collect);
    collector.thread.start();
    return collector;
  }

  private void run() {
    try {
      while (!Thread.currentThread().isInterrupted()) {
        time.sleep(period);
        collect.run();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Stops the collector and waits for its thread to exit. */
  void close() {
    thread.interrupt();
    Uninterruptibles.joinUninterruptibly(thread);
  }
}
