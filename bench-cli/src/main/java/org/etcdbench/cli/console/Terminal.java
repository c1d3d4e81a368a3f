package org.etcdbench.cli.console;

import java.io.Console;
import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads user input from the terminal. A question follows all earlier output. */
final class Terminal {
  private static final File DEVICE = new File("/dev/tty");

  private Terminal() {}

  /**
   * Returns the user's input; empty if the terminal is missing or closed.
   *
   * @param what names the input in error messages
   * @param question reads from the console; returns null at end of input
   */
  // isTerminal covers the Java versions whose console is never null
  @SuppressWarnings("SystemConsoleNull")
  static <T> Optional<T> ask(String what, Function<Console, @Nullable T> question) {
    Console console = System.console();
    if (console == null || !isTerminal(console)) {
      return Optional.empty();
    }
    return Optional.ofNullable(
        read(
            what,
            () -> {
              QueuedStreams.PROCESS.drain();
              return question.apply(console);
            }));
  }

  /**
   * Returns a line from the controlling terminal, wherever the standard streams lead; empty if
   * there is no such terminal, or if reading it would suspend this process as a background job.
   */
  static Optional<String> askDespiteRedirection(String prompt) {
    ProcessWindow window = new ProcessWindow();
    // opening a missing device for writing would create a file
    if (!DEVICE.exists() || !window.inForeground()) {
      return Optional.empty();
    }
    return Optional.ofNullable(read("the answer", () -> readDevice(prompt, window)));
  }

  private static @Nullable String readDevice(String prompt, ProcessWindow window)
      throws IOException, InterruptedException {
    try (RandomAccessFile terminal = new RandomAccessFile(DEVICE, "rw")) {
      QueuedStreams.PROCESS.drain();
      terminal.write(SoftWrap.at(window.size().columns(), prompt).getBytes(StandardCharsets.UTF_8));
      return Objects.requireNonNullElse(terminal.readLine(), "");
    } catch (FileNotFoundException e) {
      return null;
    }
  }

  /** Reads on a separate thread, because console reads ignore interrupts. */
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

  /** Since Java 22, a console may exist even if input is redirected. */
  private static boolean isTerminal(Console console) {
    try {
      return (Boolean) Console.class.getMethod("isTerminal").invoke(console);
    } catch (ReflectiveOperationException e) {
      return true;
    }
  }
}
