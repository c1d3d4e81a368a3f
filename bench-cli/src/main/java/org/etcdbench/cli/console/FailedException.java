package org.etcdbench.cli.console;

import org.jspecify.annotations.Nullable;

/** An expected failure of a command. The message is shown without a stack trace. */
public final class FailedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public FailedException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
