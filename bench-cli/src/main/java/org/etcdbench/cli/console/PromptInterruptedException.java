package org.etcdbench.cli.console;

/** Thrown when the process is interrupted during a terminal prompt. */
public final class PromptInterruptedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  PromptInterruptedException(InterruptedException cause) {
    super("interrupted", cause);
  }
}
