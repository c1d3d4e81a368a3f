package org.etcdbench.diagnose.fault;

import java.util.function.Predicate;

/**
 * What output of etcdctl or running members show, if all voters are healthy. That can show the end
 * of a change of membership that the logs leave open. The predicates take a member's ID.
 *
 * @param hasLeft whether the member was removed, or the member list lacks it
 * @param isUp whether the member answered
 * @param wasAdded whether etcdctl confirmed its addition
 * @param hasOnlyVoters whether the member list is known, and has no learner
 * @param followsLogs whether the members are known to have answered after the last log line
 */
public record HealthyCluster(
    Predicate<String> hasLeft,
    Predicate<String> isUp,
    Predicate<String> wasAdded,
    boolean hasOnlyVoters,
    boolean followsLogs) {

  /** Shows nothing, because there is no such evidence or a voter is not healthy. */
  public static final HealthyCluster UNKNOWN =
      new HealthyCluster(id -> false, id -> false, id -> false, false, false);

  /** Shows only what holds whichever of the two clusters a log is from. */
  public HealthyCluster and(HealthyCluster other) {
    return new HealthyCluster(
        hasLeft.and(other.hasLeft),
        isUp.or(other.isUp),
        wasAdded.or(other.wasAdded),
        hasOnlyVoters && other.hasOnlyVoters,
        followsLogs && other.followsLogs);
  }
}
