package org.etcdbench.cli.console;

import org.jspecify.annotations.Nullable;

/** The command failed for a reason that is not ours; the message is complete for the user. */
public final class FailedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public FailedException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
