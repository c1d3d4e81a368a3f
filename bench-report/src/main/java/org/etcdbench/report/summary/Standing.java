package org.etcdbench.report.summary;

import java.util.Objects;

/**
 * The reliability of a result.
 *
 * @param badge the status word
 * @param reason a sentence that explains the status
 * @param command produces a reliable result; empty if none is needed or none would help
 */
public record Standing(Badge badge, String reason, String command) {

  public Standing {
    Objects.requireNonNull(badge, "badge is null");
    Objects.requireNonNull(reason, "reason is null");
    Objects.requireNonNull(command, "command is null");
  }

  /** The status word of a result. */
  public enum Badge {
    /** There are enough runs, and all are valid. */
    RESULT,
    /** The runs are valid, but not sufficient for a decision. */
    PRELIMINARY,
    /** The benchmark did not finish. */
    PARTIAL,
    /** Some figures are invalid, or nothing was measured. */
    INVALID
  }
}
