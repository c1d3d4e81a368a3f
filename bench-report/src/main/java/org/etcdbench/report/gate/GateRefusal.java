package org.etcdbench.report.gate;

import java.util.List;
import java.util.Objects;

/**
 * Explains why the gate could not judge a result.
 *
 * @param result the result ID
 * @param profile the profile name
 * @param what a short description of the problem
 * @param reasons at least one sentence
 */
public record GateRefusal(
    String result, String profile, Kind kind, String what, List<String> reasons) {

  public GateRefusal {
    Objects.requireNonNull(result, "result is null");
    Objects.requireNonNull(profile, "profile is null");
    Objects.requireNonNull(kind, "kind is null");
    Objects.requireNonNull(what, "what is null");
    reasons = List.copyOf(reasons);
    if (reasons.isEmpty()) {
      throw new IllegalArgumentException("there must be at least one reason");
    }
  }

  /** The kind of problem that prevents a decision. */
  public enum Kind {
    /** There is no comparable baseline. */
    NOT_COMPARABLE,
    /** There is no comparable baseline, but the result fails anyway, because it missed a target. */
    TARGET_MISSED,
    /** The result is invalid. */
    INVALID
  }
}
