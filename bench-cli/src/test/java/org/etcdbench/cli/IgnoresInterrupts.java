package org.etcdbench.cli;

import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.etcdbench.cli.console.Leftovers;

/** A program whose command ignores interrupts. */
public final class IgnoresInterrupts {
  /** Printed once the shutdown hook is installed. */
  static final String READY = "ready";

  private IgnoresInterrupts() {}

  /** Registers the arguments as leftovers, then blocks. */
  public static void main(String[] args) {
    PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
    Leftovers leftovers = new Leftovers();
    for (String what : args) {
      leftovers.mayBe(what);
    }
    Interruption.ofThisThread(leftovers, err, Optional.empty(), Duration.ofSeconds(1))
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
