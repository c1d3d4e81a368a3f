package org.etcdbench.cli.imports;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Lets a command end on an interrupt during a long computation, which would not notice it. */
final class Abandonable {
  private Abandonable() {}

  /**
   * Runs the work on another thread, and returns its value or throws its exception.
   *
   * @throws InterruptedException at once; the work continues until the process exits
   */
  static <T> T call(Callable<T> work) throws IOException, InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    FutureTask<T> task = new FutureTask<>(work);
    Thread thread = new Thread(task, "import");
    thread.setDaemon(true);
    thread.start();
    try {
      return task.get();
    } catch (ExecutionException e) {
      Throwable cause = Objects.requireNonNull(e.getCause());
      Throwables.throwIfInstanceOf(cause, IOException.class);
      Throwables.throwIfUnchecked(cause);
      throw new IllegalStateException(cause);
    }
  }
}
