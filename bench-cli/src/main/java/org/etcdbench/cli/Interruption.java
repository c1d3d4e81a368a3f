package org.etcdbench.cli;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.Leftovers;
import org.etcdbench.cli.console.LiveDisplay;

/**
 * Handles Ctrl-C and SIGTERM. A command with nothing to clean up ends at once. Any other command is
 * interrupted, and gets a limited time to save its result and stop what it started. If it exceeds
 * that time, the process prints what may be left and exits.
 */
final class Interruption {
  /** How long an interrupted command may clean up before the process exits. */
  static final Duration LIMIT = Duration.ofSeconds(60);

  /** Timeout for printing the exit message, since stderr may be blocked. */
  private static final Duration PRINT_TIMEOUT = Duration.ofSeconds(1);

  private final CountDownLatch finished = new CountDownLatch(1);
  private final AtomicInteger code = new AtomicInteger(ExitCode.INTERRUPTED);
  private final Leftovers leftovers;
  private final PrintWriter err;
  private final Optional<LiveDisplay> display;
  private final Duration limit;
  private volatile boolean cleanupRequired;

  private Interruption(
      Leftovers leftovers, PrintWriter err, Optional<LiveDisplay> display, Duration limit) {
    this.leftovers = leftovers;
    this.err = err;
    this.display = display;
    this.limit = limit;
  }

  /**
   * Installs a shutdown hook that interrupts the calling thread.
   *
   * @param leftovers reported to {@code err} after a forced exit
   * @param display is erased before any exit that the command does not make itself
   * @param limit how long the command may take to stop
   */
  static Interruption ofThisThread(
      Leftovers leftovers, PrintWriter err, Optional<LiveDisplay> display, Duration limit) {
    Interruption interruption = new Interruption(leftovers, err, display, limit);
    Thread command = Thread.currentThread();
    Runtime.getRuntime()
        .addShutdownHook(new Thread(() -> interruption.end(command), "interruption"));
    return interruption;
  }

  /** Makes shutdown wait for the command. Registering leftovers has the same effect. */
  void requireCleanup() {
    cleanupRequired = true;
  }

  void finished(int exitCode) {
    code.set(exitCode);
    finished.countDown();
  }

  private void end(Thread command) {
    if (finished.getCount() == 0) {
      return;
    }
    try {
      // an interrupt would stop neither a computation nor a read from a pipe
      if (!cleanupRequired && leftovers.sentence().isEmpty()) {
        finishOutput(Optional.empty());
      } else if (stops(command)) {
        Runtime.getRuntime().halt(code.get());
      } else {
        finishOutput(Optional.of(forcedExit()));
      }
    } catch (InterruptedException e) {
      // stop waiting and exit
    }
    Runtime.getRuntime().halt(ExitCode.INTERRUPTED);
  }

  /** Interrupts the command, and returns whether it ended within the limit. */
  private boolean stops(Thread command) throws InterruptedException {
    display.ifPresent(LiveDisplay::interrupted);
    command.interrupt();
    return finished.await(limit.toMillis(), TimeUnit.MILLISECONDS);
  }

  private String forcedExit() {
    return "forced exit: the command did not stop within "
        + limit.toSeconds()
        + " s"
        + leftovers.sentence().map(sentence -> "; " + sentence).orElse("");
  }

  /** Writes on a separate thread, so that a full pipe cannot block the exit. */
  private void finishOutput(Optional<String> lastLine) throws InterruptedException {
    Thread printer =
        new Thread(
            () -> {
              display.ifPresent(LiveDisplay::erase);
              lastLine.ifPresent(
                  line -> {
                    err.println(line);
                    err.flush();
                  });
            },
            "last words");
    printer.setDaemon(true);
    printer.start();
    printer.join(PRINT_TIMEOUT.toMillis());
  }
}
