package org.etcdbench.report.trend;

import java.util.Locale;

/**
 * What the changes of a series add up to.
 *
 * @param acceptedUpTo the losses that began before this index are accepted
 */
public record Standing(Kind kind, int acceptedUpTo) {

  /** How the latest confirmed level compares with the earlier ones. */
  public enum Kind {
    /** The latest change is a loss. */
    WORSE,
    /** The latest change ended only a part of a loss. */
    NOT_RECOVERED,
    /** The latest change is a loss that a user accepted. */
    ACCEPTED,
    /** The latest change is an improvement, and no loss remains. */
    BETTER,
    /** There is no change, or the latest one only ended a short streak of good results. */
    UNCHANGED;

    /** The name in JSON. */
    String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Whether a loss has neither ended nor been accepted. */
  public boolean fails() {
    return kind == Kind.WORSE || kind == Kind.NOT_RECOVERED;
  }
}
