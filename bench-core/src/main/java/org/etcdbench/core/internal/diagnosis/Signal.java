package org.etcdbench.core.internal.diagnosis;

import java.util.EnumSet;
import java.util.Set;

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
  WRITES_PER_SEC,
  FAILED_PROPOSALS_PER_SEC,
  FAILED_REQUEST_SHARE,
  FILES_SHARE,
  DB_BYTES,
  IN_USE_BYTES,
  QUOTA_BYTES,
  /** The lines of a log that report a fault. */
  LOG_LINES,
  /** How long a cause of slow requests affected a member. */
  AFFECTED_MS,
  ERRORS,
  FAILED_PROPOSALS,
  UNAPPLIED_ENTRIES,
  QUOTA_SHARE,
  GROWTH_BYTES_PER_DAY,
  RESTARTS,
  VOTERS,
  VOTERS_DOWN,
  LEADERS,
  CLUSTER_IDS,
  VERSIONS,
  KNOWN_BUGS;

  /** The signals of a {@link History}. */
  public static Set<Signal> timeSeries() {
    return EnumSet.range(UP, QUOTA_BYTES);
  }

  public static Signal of(LatencyMetric metric) {
    return switch (metric) {
      case WAL_SYNC -> WAL_SYNC_P99_MS;
      case COMMIT -> COMMIT_P99_MS;
      case ROUND_TRIP -> ROUND_TRIP_P99_MS;
    };
  }
}
