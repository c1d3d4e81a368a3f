package org.etcdbench.report.format;

import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.summary.Targets;

/** The outcome of a result for a script. Each value has an exit code. */
public enum Outcome {
  PASSED,
  /** A target was missed, or a write or lease was lost. */
  MISSED,
  INCONCLUSIVE,
  INVALID,
  INTERRUPTED,
  FAILED;

  /** Whether a result is complete and valid, regardless of its targets. */
  public static Outcome ofMeasurement(BenchResult result) {
    return switch (result.status()) {
      case INTERRUPTED -> INTERRUPTED;
      case FAILED, PARTIAL -> FAILED;
      case COMPLETE -> result.valid() ? PASSED : INVALID;
    };
  }

  public static Outcome of(Targets targets) {
    return switch (targets.verdict()) {
      case MET -> PASSED;
      case MISSED -> MISSED;
      case UNKNOWN -> INCONCLUSIVE;
    };
  }
}
