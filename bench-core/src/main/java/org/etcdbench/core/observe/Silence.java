package org.etcdbench.core.observe;

import java.time.Instant;
import java.util.List;

/**
 * A period in which a member did not respond.
 *
 * @param from the time of the first unanswered poll
 * @param to when the member responded again or polling stopped
 * @param over whether the member responded again
 * @param reason the error of the last failed poll
 * @param leaderChanges one sentence for each leader change in the period
 */
public record Silence(
    String member,
    Instant from,
    Instant to,
    boolean over,
    String reason,
    List<String> leaderChanges) {

  public Silence {
    leaderChanges = List.copyOf(leaderChanges);
  }

  public String sentence() {
    String during = leaderChanges.isEmpty() ? "" : "; " + String.join("; ", leaderChanges);
    return "member "
        + member
        + " did not respond from "
        + from
        + " to "
        + to
        + ": "
        + reason
        + during;
  }
}
