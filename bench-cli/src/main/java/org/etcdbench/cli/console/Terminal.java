package org.etcdbench.cli.console;

import java.io.Console;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Asks the person at the terminal of this process, if it has one. */
final class Terminal {
  private Terminal() {}

  /**
   * What was typed; empty if there is no terminal, or it was closed.
   *
   * @param what is asked for, for a message
   * @param question asks at the console; null where that was closed
   */
  // on a Java that always has a console it is asked whether it is a terminal
  @SuppressWarnings("SystemConsoleNull")
  static <T> Optional<T> ask(String what, Function<Console, @Nullable T> question) {
    Console console = System.console();
    if (console == null || !isTerminal(console)) {
      return Optional.empty();
    }
    return Optional.ofNullable(read(what, () -> question.apply(console)));
  }

  /** On a thread of its own: a console that is read takes no notice of an interruption. */
  private static <T> @Nullable T read(String what, Callable<@Nullable T> question) {
    FutureTask<@Nullable T> reading = new FutureTask<>(question);
    Thread reader = new Thread(reading, "terminal");
    reader.setDaemon(true);
    reader.start();
    try {
      return reading.get();
    } catch (InterruptedException e) {
      throw new PromptInterruptedException(e);
    } catch (ExecutionException e) {
      throw new FailedException("cannot read " + what + ": " + e.getCause(), e);
    }
  }

  /** Since Java 22 there is a console also where input is not from a terminal. */
  private static boolean isTerminal(Console console) {
    try {
      return (Boolean) Console.class.getMethod("isTerminal").invoke(console);
    } catch (ReflectiveOperationException e) {
      return true;
    }
  }
}
