package org.etcdbench.cli.console;

/** The process was told to end while somebody was asked for a password. */
public final class PromptInterruptedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  PromptInterruptedException(InterruptedException cause) {
    super("interrupted", cause);
  }
}
