package org.etcdbench.cli.console;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Repeats a task, often enough for a clock that shows seconds. */
@FunctionalInterface
interface Ticker {
  /** Short enough that the seconds of a clock seem to pass evenly. */
  long PERIOD_MS = 250;

  /** Runs each task on a daemon thread of its own. */
  Ticker BACKGROUND = Ticker::onThread;

  /** Starts repeating the task, and returns the action that stops it. */
  Runnable start(Runnable task);

  private static Runnable onThread(Runnable task) {
    ScheduledExecutorService executor =
        Executors.newSingleThreadScheduledExecutor(
            new ThreadFactoryBuilder().setNameFormat("live-display").setDaemon(true).build());
    Future<?> ticks =
        executor.scheduleAtFixedRate(task, PERIOD_MS, PERIOD_MS, TimeUnit.MILLISECONDS);
    return () -> {
      ticks.cancel(false);
      executor.shutdown();
    };
  }
}
