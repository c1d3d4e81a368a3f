package org.etcdbench.cli.console;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the first write that failed, and drops what comes after it: who prints a table cannot
 * do anything about it, and whoever prints several would be told again and again. Safe for use by
 * several threads.
 */
final class WatchedOutput extends OutputStream {
  private final OutputStream out;
  private final BooleanSupplier pipe;
  private @Nullable IOException failure;

  /**
   * Before another stream.
   *
   * @param pipe whether that is a pipe; asked when a write has failed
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
   * Why something could not be written; empty if all was. A pipe takes everything until its reader
   * leaves; one that has seen enough, as head does, misses nothing. What the system calls it
   * depends on the language.
   */
  synchronized Optional<String> lost() {
    return failure == null || pipe.getAsBoolean()
        ? Optional.empty()
        : Optional.of(String.valueOf(failure.getMessage()));
  }
}
