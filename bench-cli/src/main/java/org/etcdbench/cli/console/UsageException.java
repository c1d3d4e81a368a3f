package org.etcdbench.cli.console;

/** Invalid command-line usage. The message states the problem and the fix. */
public final class UsageException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public UsageException(String message) {
    super(message);
  }
}
