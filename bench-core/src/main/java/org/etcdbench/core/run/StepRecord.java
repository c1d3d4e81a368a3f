package org.etcdbench.core.run;

import java.util.List;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.DisturbStep.SeenChange;
import org.etcdbench.core.result.RequestImpact;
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
 */
record StepRecord(
    String event,
    String what,
    @Nullable String failure,
    long fromNs,
    long toNs,
    @Nullable String joined) {

  private static final double NS_PER_S = 1e9;

  /** With what clients noticed, and members did, until the next one. */
  DisturbStep with(List<RequestImpact> impacts, List<SeenChange> seen) {
    return new DisturbStep(
        event, what, failure, fromNs / NS_PER_S, (toNs - fromNs) / NS_PER_S, impacts, seen, joined);
  }
}
