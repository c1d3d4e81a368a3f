package org.etcdbench.core.result.member;

import java.util.List;
import org.etcdbench.core.result.member.DefragStep.Outcome;

/**
 * The result of defragmenting a cluster.
 *
 * @param steps one step per member, starting with those attempted, in execution order
 * @param trouble why defragmentation stopped, or a problem found afterwards; empty on success
 */
public record DefragReport(List<DefragStep> steps, String trouble) {

  public DefragReport {
    steps = List.copyOf(steps);
  }

  /** Whether all members but learners are defragmented, and all are healthy. */
  public boolean complete() {
    return trouble.isEmpty() && allDone();
  }

  /** Whether all members but learners are defragmented. */
  public boolean allDone() {
    return steps.stream()
        .map(DefragStep::outcome)
        .allMatch(outcome -> outcome == Outcome.DONE || outcome == Outcome.LEARNER);
  }
}
