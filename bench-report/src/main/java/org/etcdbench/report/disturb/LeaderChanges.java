package org.etcdbench.report.disturb;

import java.util.List;
import org.etcdbench.core.result.DisturbStep;

/** Counts the changes of leader that followed an event. */
final class LeaderChanges {
  private LeaderChanges() {}

  /** The number of runs in which another member became the leader before the next event. */
  static long count(List<DisturbStep> runs) {
    return runs.stream()
        .filter(
            step ->
                step.seen().stream()
                    .anyMatch(seen -> seen.kind() == DisturbStep.SeenChange.Kind.BECAME_LEADER))
        .count();
  }
}
