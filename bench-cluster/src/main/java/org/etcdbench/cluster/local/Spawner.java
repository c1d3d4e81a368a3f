package org.etcdbench.cluster.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Starts processes from a long-lived thread, because the kernel sends the parent-death signal when
 * the starting thread exits.
 */
final class Spawner {
  private static final ExecutorService THREAD =
      Executors.newSingleThreadExecutor(
          task -> {
            Thread thread = new Thread(task, "member-parent");
            thread.setDaemon(true);
            return thread;
          });

  private Spawner() {}

  /** Ignores interrupts, so that the caller always gets the process and can stop it. */
  static Process start(ProcessBuilder builder) throws IOException {
    CompletableFuture<Process> starting =
        CompletableFuture.supplyAsync(() -> unchecked(builder), THREAD);
    try {
      return starting.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof UncheckedIOException io) {
        throw new IOException(io.getMessage(), io);
      }
      throw e;
    }
  }

  private static Process unchecked(ProcessBuilder builder) {
    try {
      return builder.start();
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }
}
