package org.etcdbench.diagnose.rules;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import org.etcdbench.core.verdict.cause.LatencyMetric;
import org.etcdbench.core.verdict.cause.WatcherDelays;

/** A quantity that evidence gives for a member, whatever its source. */
public enum Signal {
  UP,
  HAS_LEADER,
  IS_LEADER,
  LEADER_CHANGES,
  START_TIME,
  WAL_SYNC_P99_MS,
  COMMIT_P99_MS,
  ROUND_TRIP_P99_MS,
  REQUEST_P99_MS,
  /** The share of requests that took over 100 ms to apply. */
  SLOW_APPLY_SHARE,
  /** The applies that waited for a lagging watcher; see {@link WatcherDelays}. */
  BLOCKED_APPLIES_PER_SEC,
  LONG_SYNCS_PER_SEC,
  LATE_HEARTBEATS_PER_SEC,
  /** The messages that the other members failed to send to a member. */
  PEER_FAILURES_PER_SEC,
  WRITES_PER_SEC,
  READS_PER_SEC,
  FAILED_PROPOSALS_PER_SEC,
  FAILED_REQUEST_SHARE,
  FILES_SHARE,
  DB_BYTES,
  IN_USE_BYTES,
  QUOTA_BYTES,
  /** How often a member became the leader in a step. It stands in for the counter of changes. */
  ELECTIONS_WON,
  /** The lines of a log that report a fault. */
  LOG_LINES,
  /** How long a cause of slow requests affected a member. */
  AFFECTED_MS,
  ERRORS,
  HEALTH_CHECK_MS,
  LOGIN_P99_MS,
  WAL_SYNC_MEAN_MS,
  /** Between a follower and the leader, as timed by reads. */
  ROUND_TRIP_MS,
  ALARMS,
  HASHES,
  REVISIONS,
  FAILED_PROPOSALS,
  UNAPPLIED_ENTRIES,
  BLOCKED_APPLIES,
  /** The WAL syncs that took over 1 s. */
  LONG_SYNCS,
  LATE_HEARTBEATS,
  /** The usual time of a compaction. */
  COMPACTION_MS,
  QUOTA_SHARE,
  HISTORY_BYTES,
  GROWTH_BYTES_PER_DAY,
  RESTARTS,
  VOTERS,
  VOTERS_DOWN,
  LEARNERS,
  LEADERS,
  CLUSTER_IDS,
  VERSIONS,
  KNOWN_BUGS;

  /** The name used in JSON. */
  public String code() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** The signals of a {@link History}. */
  public static Set<Signal> timeSeries() {
    return EnumSet.range(UP, QUOTA_BYTES);
  }

  public static Signal of(LatencyMetric metric) {
    return switch (metric) {
      case WAL_SYNC -> WAL_SYNC_P99_MS;
      case COMMIT -> COMMIT_P99_MS;
      case ROUND_TRIP -> ROUND_TRIP_P99_MS;
      case REQUEST -> REQUEST_P99_MS;
    };
  }
}
