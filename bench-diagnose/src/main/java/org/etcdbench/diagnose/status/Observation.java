package org.etcdbench.diagnose.status;

import java.time.Duration;
import java.util.List;
import org.etcdbench.core.result.member.ActiveAlarm;
import org.etcdbench.core.result.member.MemberEntry;
import org.etcdbench.diagnose.fault.MembershipChange;
import org.etcdbench.diagnose.rules.MemberState;
import org.etcdbench.diagnose.rules.MetricsDump;
import org.jspecify.annotations.Nullable;

/**
 * One statement of a command's output. An address is the endpoint that was asked, or the name of a
 * member. IDs are hexadecimal.
 */
public sealed interface Observation {
  /** An observation that was made at an endpoint. */
  sealed interface AtAddress extends Observation {
    String address();
  }

  /** A member's response to {@code endpoint status}. */
  record Status(MemberState state, @Nullable String clusterId) implements AtAddress {
    @Override
    public String address() {
      return state.name();
    }
  }

  /**
   * A health check that passed.
   *
   * @param took null if the output has no valid time
   */
  record HealthPass(String address, @Nullable Duration took) implements AtAddress {}

  /** A request that failed. */
  record Failure(String address, Request request, String error) implements AtAddress {}

  /** The requests that etcdctl sends to each endpoint. */
  enum Request {
    STATUS,
    HEALTH,
    HASH
  }

  /**
   * A member's response to {@code endpoint hashkv}. Only JSON has the IDs.
   *
   * @param history null if etcdctl did not show the hashed revision
   */
  record Hash(
      String address,
      @Nullable String id,
      @Nullable String clusterId,
      long value,
      @Nullable Revisions history)
      implements AtAddress {}

  /**
   * The part of the history that a hash covers. Only hashes of the same part are comparable.
   *
   * @param compacted null for a table or text, which lack it
   */
  record Revisions(@Nullable Long compacted, long last) {}

  /**
   * A row of {@code member list}.
   *
   * @param showsRole false for etcdctl 3.3, which shows a learner like a voter
   * @param clusterId null for a table or text, which lack it
   */
  record Listed(MemberEntry entry, boolean showsRole, @Nullable String clusterId)
      implements Observation {}

  /**
   * The confirmation of {@code member add}, {@code promote} or {@code remove}.
   *
   * @param learner whether the member is known to have been added as a learner
   */
  record Change(String id, MembershipChange kind, boolean learner, @Nullable String clusterId)
      implements Observation {}

  /** A command that timed out or found no leader, at an unknown endpoint. */
  record Timeout() implements Observation {}

  /**
   * A row of {@code alarm list}, or all of its JSON.
   *
   * @param active empty if there is no alarm
   */
  record Alarms(List<ActiveAlarm> active) implements Observation {}

  /** An alarm that {@code alarm disarm} cleared. */
  record Disarmed(ActiveAlarm alarm) implements Observation {}

  /** A page of metrics that names its member. */
  record Page(String id, MetricsDump dump) implements Observation {}

  /**
   * The place of a member's log lines, or of a client's error, among the other output.
   *
   * @param target the endpoint that the client's error names; otherwise null
   */
  record LogLines(boolean ofClient, @Nullable String target) implements Observation {}
}
