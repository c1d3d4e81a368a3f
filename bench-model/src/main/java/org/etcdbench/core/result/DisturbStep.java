package org.etcdbench.core.result;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.etcdbench.core.scenario.Database;
import org.jspecify.annotations.Nullable;

/**
 * One event applied to a cluster under load. Its impact is measured until the next step.
 *
 * @param event the requested event, such as {@code kill-leader@2m}
 * @param what a description, such as {@code m1, the leader, was killed}
 * @param failure the error message; null on success
 * @param atSeconds start time, relative to the start of the load
 * @param impacts the impact on each operation of the load
 * @param seen member changes observed during the step
 * @param joined the member that was added; null if none, and in older results
 * @param run the 1-based run number; null in older results
 * @param database the members' initial database; null if empty
 * @param watch the cost of a lagging watch; null for other events
 * @param probeReads the probe's linearizable reads while an observation's load was paused, with the
 *     slow ones that caused the pause; null without a pause or such reads, and in older results
 */
public record DisturbStep(
    String event,
    String what,
    @Nullable String failure,
    double atSeconds,
    double tookSeconds,
    List<RequestImpact> impacts,
    List<SeenChange> seen,
    @Nullable String joined,
    @Nullable Integer run,
    @Nullable Database database,
    @Nullable WatchLag watch,
    @Nullable Latency probeReads) {

  public DisturbStep {
    Objects.requireNonNull(event, "event is null");
    Objects.requireNonNull(what, "what is null");
    impacts = List.copyOf(impacts);
    seen = List.copyOf(seen);
  }

  /** Returns the 1-based run number. */
  public int runNumber() {
    return run == null ? 1 : run;
  }

  /** Returns a copy with the given run number. */
  public DisturbStep inRun(int number) {
    return copy(event, what, impacts, number, database, watch, probeReads);
  }

  /** Returns a copy with the given initial database; null means an empty database. */
  public DisturbStep on(@Nullable Database other) {
    return copy(event, what, impacts, run, other, watch, probeReads);
  }

  /** Returns a copy with the cost of its lagging watch. */
  public DisturbStep with(WatchLag lag) {
    return copy(event, what, impacts, run, database, lag, probeReads);
  }

  /** Returns a copy with the probe's reads during a pause of the load. */
  public DisturbStep withProbeReads(Latency reads) {
    return copy(event, what, impacts, run, database, watch, reads);
  }

  /** Returns a copy whose event and description begin with this label. */
  public DisturbStep withLabel(String label) {
    return copy(label + event, label + what, impacts, run, database, watch, probeReads);
  }

  /** Returns a copy with other impacts. */
  public DisturbStep withImpacts(List<RequestImpact> others) {
    return copy(event, what, others, run, database, watch, probeReads);
  }

  private DisturbStep copy(
      String event,
      String what,
      List<RequestImpact> impacts,
      @Nullable Integer run,
      @Nullable Database database,
      @Nullable WatchLag watch,
      @Nullable Latency probeReads) {
    return new DisturbStep(
        event,
        what,
        failure,
        atSeconds,
        tookSeconds,
        impacts,
        seen,
        joined,
        run,
        database,
        watch,
        probeReads);
  }

  /** Returns the error message, if the step failed. */
  public Optional<String> failed() {
    return Optional.ofNullable(failure);
  }

  /**
   * A change observed in a member.
   *
   * @param atSeconds time since the start of the load
   * @param what a description, such as {@code m1 stopped responding}
   * @param kind null in older results
   * @param member null in older results
   */
  public record SeenChange(
      double atSeconds, String what, @Nullable Kind kind, @Nullable String member) {

    public SeenChange {
      Objects.requireNonNull(what, "what is null");
    }

    /** What happened to the member. */
    public enum Kind {
      /** A new member responded for the first time. */
      FIRST_RESPONSE,
      /** The member did not respond for more than two seconds. */
      STOPPED_RESPONDING,
      /** The member responded after an outage. */
      RESPONDING_AGAIN,
      /** The member now runs a different etcd version. */
      VERSION_CHANGED,
      /** The member became the leader. */
      BECAME_LEADER,
      /** The member appeared in the member list. */
      ADDED,
      /** The member changed from learner to voter. */
      PROMOTED,
      /** The member left the member list. */
      REMOVED,
      /** The member received a snapshot from the leader. */
      SNAPSHOT_RECEIVED,
      /** The learner has enough of the log for etcd to allow its promotion. */
      PROMOTABLE,
      /** The member has applied everything but the last second's writes. */
      CAUGHT_UP,
      /** The member reports no status, so its outages and leadership are not recorded. */
      UNOBSERVED
    }
  }
}
