package org.etcdbench.report.summary;

/** The requirement for the status RESULT, which all kinds of results share. */
public final class ReliableResult {
  /** With fewer runs per test, intervals are wide, and a rare slow run is easily missed. */
  public static final int MIN_RUNS = 5;

  private ReliableResult() {}
}
