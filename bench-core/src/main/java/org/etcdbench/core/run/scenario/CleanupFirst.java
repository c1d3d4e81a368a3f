package org.etcdbench.core.run.scenario;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.etcdbench.core.load.Saving;

/**
 * After an interrupt, cleans up before the measurements are saved, or while they are. The command
 * then has only a minute, which saving a long run can exceed. Used by the run's thread.
 */
final class CleanupFirst implements Saving {
  private final Runnable cleanup;
  private final BooleanSupplier slow;
  private boolean done;

  /**
   * Creates the policy of one run.
   *
   * @param slow whether there is so much to save that an interrupt cannot wait for its end
   */
  CleanupFirst(Runnable cleanup, BooleanSupplier slow) {
    this.cleanup = cleanup;
    this.slow = slow;
  }

  /** Whether there was an interrupt. No load may follow, because its keys are gone. */
  boolean done() {
    return done;
  }

  /** An interrupt that arrives during the work stays pending, so that no wait follows it. */
  @Override
  public <T> T run(boolean interrupted, Supplier<T> work) {
    if (interrupted) {
      cleanUp();
    }
    return done || !slow.getAsBoolean() ? work.get() : interruptibly(work);
  }

  private void cleanUp() {
    if (!done) {
      done = true;
      cleanup.run();
    }
  }

  private <T> T interruptibly(Supplier<T> work) {
    FutureTask<T> task = new FutureTask<>(work::get);
    Thread thread = new Thread(task, "saving");
    thread.setDaemon(true);
    thread.start();
    try {
      try {
        return task.get();
      } catch (InterruptedException e) {
        cleanUp();
        Thread.currentThread().interrupt();
        return Objects.requireNonNull(Uninterruptibles.getUninterruptibly(task));
      }
    } catch (ExecutionException e) {
      Throwables.throwIfUnchecked(e.getCause() == null ? e : e.getCause());
      throw new IllegalStateException(e);
    }
  }
}
