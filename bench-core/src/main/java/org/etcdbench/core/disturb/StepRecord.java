package org.etcdbench.core.disturb;

import static org.etcdbench.core.util.Units.NS_PER_S;

import java.util.List;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.DisturbStep.SeenChange;
import org.etcdbench.core.result.RequestImpact;
import org.etcdbench.core.result.StorageRun;
import org.jspecify.annotations.Nullable;

/**
 * A cluster change whose client impact has not been computed yet.
 *
 * @param event the event's text
 * @param what a description for the user
 * @param failure the error message; null on success
 * @param fromNs the start, relative to the start of the load
 * @param toNs the end, on the same scale
 * @param joined the member that was added; null if none
 * @param work null if the step failed, or its cost does not depend on the data
 * @param watch null unless the step is a lagging watch
 */
record StepRecord(
    String event,
    String what,
    @Nullable String failure,
    long fromNs,
    long toNs,
    @Nullable String joined,
    @Nullable Work work,
    @Nullable LaggingWatch watch) {
  /**
   * Work whose cost depends on the data.
   *
   * @param member that did it; empty if all did
   * @param seconds see {@link StorageRun.Phase#workSeconds}; null if it is the whole step
   * @param bytes see {@link StorageRun.Phase#bytes}
   */
  record Work(
      StorageRun.Kind kind, String member, @Nullable Double seconds, @Nullable Long bytes) {}

  /** The member whose median latency shows the step's effect; empty for all members. */
  String affectedMember() {
    return watch == null ? "" : watch.member();
  }

  /** Completes the step with its client impact and the changes observed during it. */
  DisturbStep with(List<RequestImpact> impacts, List<SeenChange> seen) {
    return new DisturbStep(
        event,
        what,
        failure,
        fromNs / NS_PER_S,
        (toNs - fromNs) / NS_PER_S,
        impacts,
        seen,
        joined,
        null,
        null,
        null,
        null);
  }
}
