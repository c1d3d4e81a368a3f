package org.etcdbench.cli.console;

/** The exit codes, which scripts rely on. */
public final class ExitCode {
  /** Done and valid. */
  public static final int OK = 0;

  /** The run failed. */
  public static final int FAILED = 1;

  /** The command line or a profile is wrong; nothing was run. */
  public static final int USAGE = 2;

  /** Something got worse, beyond chance and tolerance, or a target of the user was missed. */
  public static final int REGRESSION = 10;

  /** Too little is known to say whether something got worse; only on demand. */
  public static final int INCONCLUSIVE = 11;

  /** Results may not be set against each other, or there is none to be set against. */
  public static final int NOT_COMPARABLE = 12;

  /** The result must not be used. */
  public static final int INVALID = 13;

  /** A bug of ours. */
  public static final int BUG = 70;

  /** Stopped by the user; what was measured is kept. */
  public static final int INTERRUPTED = 130;

  private ExitCode() {}
}
