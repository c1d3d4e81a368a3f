package org.etcdbench.core.result;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.etcdbench.core.scenario.Database;
import org.jspecify.annotations.Nullable;

/**
 * One event that was applied to a cluster under load. Its impact on clients is measured until the
 * next step begins.
 *
 * @param event as it was requested: {@code kill-leader@2m}
 * @param what what was done, for people: {@code m1, the leader, was killed}
 * @param failure why it failed; null if it succeeded, see {@link #failed}
 * @param atSeconds its start, in seconds after the load started
 * @param tookSeconds its duration
 * @param impacts the impact on each operation of the load
 * @param seen changes that were observed in members during the step
 * @param joined the member that it added; null if none, and in results that predate this field
 * @param run the repetition that it belongs to, from 1; null in results that predate this field
 * @param database that the members started with; null for an empty one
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
    @Nullable Database database) {

  public DisturbStep {
    Objects.requireNonNull(event, "event is null");
    Objects.requireNonNull(what, "what is null");
    impacts = List.copyOf(impacts);
    seen = List.copyOf(seen);
  }

  /** A step on members that started empty. */
  public DisturbStep(
      String event,
      String what,
      @Nullable String failure,
      double atSeconds,
      double tookSeconds,
      List<RequestImpact> impacts,
      List<SeenChange> seen,
      @Nullable String joined,
      @Nullable Integer run) {
    this(event, what, failure, atSeconds, tookSeconds, impacts, seen, joined, run, null);
  }

  /** A step of the only run. */
  public DisturbStep(
      String event,
      String what,
      @Nullable String failure,
      double atSeconds,
      double tookSeconds,
      List<RequestImpact> impacts,
      List<SeenChange> seen,
      @Nullable String joined) {
    this(event, what, failure, atSeconds, tookSeconds, impacts, seen, joined, null);
  }

  /** A step that added no member. */
  public DisturbStep(
      String event,
      String what,
      @Nullable String failure,
      double atSeconds,
      double tookSeconds,
      List<RequestImpact> impacts,
      List<SeenChange> seen) {
    this(event, what, failure, atSeconds, tookSeconds, impacts, seen, null);
  }

  /** The repetition that it belongs to, from 1. */
  public int runNumber() {
    return run == null ? 1 : run;
  }

  /** The same step in the given repetition. */
  public DisturbStep inRun(int number) {
    return new DisturbStep(
        event, what, failure, atSeconds, tookSeconds, impacts, seen, joined, number, database);
  }

  /** The same step on members that started with this database; null for an empty one. */
  public DisturbStep on(@Nullable Database other) {
    return new DisturbStep(
        event, what, failure, atSeconds, tookSeconds, impacts, seen, joined, run, other);
  }

  /** Why it failed; empty if it succeeded. */
  public Optional<String> failed() {
    return Optional.ofNullable(failure);
  }

  /**
   * A change that was observed in a member.
   *
   * @param atSeconds in seconds after the load started
   * @param what for people: {@code m1 stopped responding}
   * @param kind null in results that predate this field
   * @param member null in results that predate this field
   */
  public record SeenChange(
      double atSeconds, String what, @Nullable Kind kind, @Nullable String member) {

    public SeenChange {
      Objects.requireNonNull(what, "what is null");
    }

    /** A change that is known only by its description. */
    public SeenChange(double atSeconds, String what) {
      this(atSeconds, what, null, null);
    }

    /** What happened to the member. */
    public enum Kind {
      /** A new member responded for the first time. */
      FIRST_RESPONSE,
      /** It did not respond for more than two seconds. */
      STOPPED_RESPONDING,
      /** It responded after an outage. */
      RESPONDING_AGAIN,
      /** It runs another etcd version. */
      VERSION_CHANGED,
      /** It became the leader. */
      BECAME_LEADER,
      /** It appeared in the member list. */
      ADDED,
      /** It changed from learner to voter. */
      PROMOTED,
      /** It left the member list. */
      REMOVED,
      /** It received a snapshot from the leader. */
      SNAPSHOT_RECEIVED,
      /** It has enough of the log for etcd to allow its promotion. */
      PROMOTABLE,
      /** It has applied everything but the last second's writes. */
      CAUGHT_UP,
      /** It does not report its status, so its outages and leadership are not recorded. */
      UNOBSERVED
    }
  }
}
