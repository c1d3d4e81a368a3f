package org.etcdbench.core.run;

import static org.etcdbench.core.internal.Units.NS_PER_S;

import java.util.List;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.DisturbStep.SeenChange;
import org.etcdbench.core.result.RequestImpact;
import org.etcdbench.core.result.StorageRun;
import org.jspecify.annotations.Nullable;

/**
 * Something that happened to a cluster, before it is known what clients noticed.
 *
 * @param event as it was asked for
 * @param what in words
 * @param failure why it could not be done; null if it was
 * @param fromNs when it began, after the load did
 * @param toNs when it was done
 * @param joined the member that it added; null if none
 * @param work what it cost the cluster; null if it failed, or does not depend on the data
 */
record StepRecord(
    String event,
    String what,
    @Nullable String failure,
    long fromNs,
    long toNs,
    @Nullable String joined,
    @Nullable Work work) {
  /**
   * Work whose cost depends on the data.
   *
   * @param member that did it; empty if all did
   * @param seconds see {@link StorageRun.Phase#workSeconds}; null if it is the whole step
   * @param bytes see {@link StorageRun.Phase#bytes}
   */
  record Work(
      StorageRun.Kind kind, String member, @Nullable Double seconds, @Nullable Long bytes) {}

  StepRecord(
      String event,
      String what,
      @Nullable String failure,
      long fromNs,
      long toNs,
      @Nullable String joined) {
    this(event, what, failure, fromNs, toNs, joined, null);
  }

  /** With what clients noticed, and members did, until the next one. */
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
        null);
  }
}
