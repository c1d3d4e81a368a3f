package org.etcdbench.cli.console;

import org.etcdbench.report.format.Outcome;

/** The exit codes, which scripts rely on. */
public final class ExitCode {
  /** The command completed. If it measured something, the result is valid. */
  public static final int OK = 0;

  /** The run failed. */
  public static final int FAILED = 1;

  /** The command line or a profile is wrong; nothing was run. */
  public static final int USAGE = 2;

  /** A significant regression exceeded the tolerance, or a target was missed. */
  public static final int REGRESSION = 10;

  /** The data is insufficient to decide a requested check. */
  public static final int INCONCLUSIVE = 11;

  /** The results are not comparable, or there is no baseline. */
  public static final int NOT_COMPARABLE = 12;

  /** The result must not be used. */
  public static final int INVALID = 13;

  /** A diagnosis found a problem that is not critical. */
  public static final int WARNING = 14;

  /** A diagnosis found a critical problem. */
  public static final int CRITICAL = 15;

  /** An internal error in etcd-bench. */
  public static final int BUG = 70;

  /** The user interrupted the command; completed measurements are saved. */
  public static final int INTERRUPTED = 130;

  private ExitCode() {}

  public static int of(Outcome outcome) {
    return switch (outcome) {
      case PASSED -> OK;
      case MISSED -> REGRESSION;
      case INCONCLUSIVE -> INCONCLUSIVE;
      case INVALID -> INVALID;
      case INTERRUPTED -> INTERRUPTED;
      case FAILED -> FAILED;
    };
  }

  /** Combines two checks. The first failure stands; only it outranks an inconclusive check. */
  public static int worse(int first, int second) {
    return first == OK || (first == INCONCLUSIVE && second != OK) ? second : first;
  }
}
