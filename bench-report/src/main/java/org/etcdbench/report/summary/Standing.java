package org.etcdbench.report.summary;

import java.util.Objects;

/**
 * Whether figures can be decided by.
 *
 * @param badge the same in a word
 * @param reason why, as a sentence
 * @param command what to run for figures to decide by; empty where these are, or no command helps
 */
public record Standing(Badge badge, String reason, String command) {

  public Standing {
    Objects.requireNonNull(badge, "badge is null");
    Objects.requireNonNull(reason, "reason is null");
    Objects.requireNonNull(command, "command is null");
  }

  /** How far figures can be relied on. */
  public enum Badge {
    /** There are enough runs, and all of them may be used. */
    RESULT,
    /** They may be used, but are fewer than a decision needs. */
    PRELIMINARY,
    /** More was asked for than was measured. */
    PARTIAL,
    /** Some figures must not be used, or there are none. */
    INVALID
  }
}
