package org.etcdbench.report.gate;

/** The verdict on one metric or on a whole result. */
public enum GateVerdict {
  /** The interval excludes any degradation beyond the tolerance. */
  PASS("pass"),
  /** Significantly better, by more than the tolerance. */
  IMPROVEMENT("improvement"),
  /** A degradation beyond the tolerance is neither shown nor ruled out. */
  INCONCLUSIVE("inconclusive"),
  /** Significantly worse, by more than the tolerance. */
  REGRESSION("REGRESSION");

  private final String label;

  GateVerdict(String label) {
    this.label = label;
  }

  /** The name shown in tables. */
  public String label() {
    return label;
  }
}
