package org.etcdbench.cli;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.etcdbench.cli.console.Leftovers;
import org.etcdbench.cli.console.StandardStreams;

/** A program whose command ignores interrupts. */
public final class IgnoresInterrupts {
  /** Printed once the shutdown hook is installed. */
  static final String READY = "ready";

  private IgnoresInterrupts() {}

  /** Registers the arguments as leftovers, then blocks. */
  public static void main(String[] args) {
    StandardStreams streams = StandardStreams.ofProcess();
    PrintWriter err = streams.err();
    Leftovers leftovers = new Leftovers();
    for (String what : args) {
      leftovers.mayBe(what);
    }
    Interruption.ofThisThread(leftovers, streams, Optional.empty(), Duration.ofSeconds(1))
        .requireCleanup();
    err.println(READY);
    while (true) {
      try {
        new CountDownLatch(1).await();
      } catch (InterruptedException e) {
        err.println("stays");
      }
    }
  }
}
