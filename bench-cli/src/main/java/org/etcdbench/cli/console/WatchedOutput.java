package org.etcdbench.cli.console;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Records the first write failure and discards later output, so that the failure is reported once
 * and printing code need not handle it. Thread-safe.
 */
final class WatchedOutput extends OutputStream {
  private final OutputStream out;
  private final BooleanSupplier pipe;
  private @Nullable IOException failure;

  /**
   * Wraps a stream.
   *
   * @param pipe whether {@code out} is a pipe; evaluated only after a write failure
   */
  WatchedOutput(OutputStream out, BooleanSupplier pipe) {
    this.out = out;
    this.pipe = pipe;
  }

  private interface Writing {
    void run() throws IOException;
  }

  private synchronized void attempt(Writing writing) {
    if (failure != null) {
      return;
    }
    try {
      writing.run();
    } catch (IOException e) {
      failure = e;
    }
  }

  @Override
  public void write(int b) {
    attempt(() -> out.write(b));
  }

  @Override
  public void write(byte[] bytes, int from, int length) {
    attempt(() -> out.write(bytes, from, length));
  }

  @Override
  public void flush() {
    attempt(out::flush);
  }

  /**
   * Returns the reason why output was lost, if any. A failure on a pipe is ignored: it means that
   * the reader, such as {@code head}, has exited. The error text cannot identify that case, because
   * it is localized.
   */
  synchronized Optional<String> lost() {
    return failure == null || pipe.getAsBoolean()
        ? Optional.empty()
        : Optional.of(String.valueOf(failure.getMessage()));
  }
}
