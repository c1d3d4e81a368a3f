package org.etcdbench.cli;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.Leftovers;
import org.etcdbench.cli.console.LiveDisplay;
import org.etcdbench.cli.console.StandardStreams;

/**
 * Handles Ctrl-C and SIGTERM. A command with nothing to clean up ends at once. Any other command is
 * interrupted, and gets a limited time to save its result and stop what it started. If it exceeds
 * that time, the process prints what may be left and exits. No exit waits long for blocked output.
 */
final class Interruption {
  /** How long an interrupted command may clean up before the process exits. */
  static final Duration LIMIT = Duration.ofSeconds(60);

  /** Timeout for the remaining output, since a terminal may be stopped, or a pipe full. */
  private static final Duration PRINT_TIMEOUT = Duration.ofSeconds(1);

  private final CountDownLatch finished = new CountDownLatch(1);
  private final AtomicInteger code = new AtomicInteger(ExitCode.INTERRUPTED);
  private final Leftovers leftovers;
  private final StandardStreams streams;
  private final Optional<LiveDisplay> display;
  private final Duration limit;
  private volatile boolean cleanupRequired;
  private volatile boolean exiting;

  private Interruption(
      Leftovers leftovers, StandardStreams streams, Optional<LiveDisplay> display, Duration limit) {
    this.leftovers = leftovers;
    this.streams = streams;
    this.display = display;
    this.limit = limit;
  }

  /**
   * Installs a shutdown hook that interrupts the calling thread.
   *
   * @param leftovers reported to stderr after a forced exit
   * @param display is erased before any exit that the command does not make itself
   * @param limit how long the command may take to stop
   */
  static Interruption ofThisThread(
      Leftovers leftovers, StandardStreams streams, Optional<LiveDisplay> display, Duration limit) {
    Interruption interruption = new Interruption(leftovers, streams, display, limit);
    Thread command = Thread.currentThread();
    Runtime.getRuntime()
        .addShutdownHook(new Thread(() -> interruption.end(command), "interruption"));
    return interruption;
  }

  /** Makes shutdown wait for the command. Registering leftovers has the same effect. */
  void requireCleanup() {
    cleanupRequired = true;
  }

  /** The command has ended, although its output may still be queued. */
  void finished(int exitCode) {
    code.set(exitCode);
    finished.countDown();
  }

  /** The output is written too, so the exit that follows is the command's own. */
  void exiting() {
    exiting = true;
  }

  private void end(Thread command) {
    if (exiting) {
      return;
    }
    int exitCode = ExitCode.INTERRUPTED;
    try {
      // an interrupt would stop neither a computation nor a read from a pipe
      if (finished.getCount() > 0 && !cleanupRequired && leftovers.sentence().isEmpty()) {
        finishOutput(exitCode, Optional.empty());
      } else if (stops(command)) {
        exitCode = finishOutput(code.get(), Optional.empty());
      } else {
        finishOutput(exitCode, Optional.of(forcedExit()));
      }
    } catch (InterruptedException e) {
      // stop waiting and exit
    }
    Runtime.getRuntime().halt(exitCode);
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

  /** Returns the exit code, which is no success if the output is incomplete. */
  private int finishOutput(int exitCode, Optional<String> lastLine) throws InterruptedException {
    AtomicInteger outcome =
        new AtomicInteger(exitCode == ExitCode.OK ? ExitCode.INTERRUPTED : exitCode);
    Thread printer =
        new Thread(
            () -> {
              display.ifPresent(LiveDisplay::erase);
              lastLine.ifPresent(streams.err()::println);
              outcome.set(streams.end(exitCode));
            },
            "last words");
    printer.setDaemon(true);
    printer.start();
    printer.join(PRINT_TIMEOUT.toMillis());
    return outcome.get();
  }
}
