package org.etcdbench.diagnose.log.result;

/** The kinds of event that an analysis counts. */
public enum LogCount {
  /** "apply request took too long", or "took too long (...) to execute". */
  SLOW_APPLIES("slowApplies", "slow apply", "slow applies"),
  /** "slow fdatasync", or "sync duration of". */
  SLOW_SYNCS("slowSyncs", "slow WAL sync", "slow WAL syncs"),
  /** Distinct terms for which a member logged a leader. */
  LEADER_CHANGES("leaderChanges", "leader change", "leader changes"),
  /** Rounds of late heartbeats; a leader logs one line for each follower. */
  LATE_HEARTBEATS("lateHeartbeats", "late heartbeat", "late heartbeats"),
  /** A linearizable read waited for the leader's confirmation. */
  SLOW_READ_INDEXES("slowReadIndexes", "ReadIndex delay", "ReadIndex delays"),
  /** "finished scheduled compaction". */
  COMPACTIONS("compactions", "compaction", "compactions"),
  /** A finished defragmentation. */
  DEFRAGMENTATIONS("defragmentations", "defragmentation", "defragmentations"),
  /** The NOSPACE alarm, or a request that it refused. */
  QUOTA_ERRORS("quotaErrors", "quota error", "quota errors"),
  /** A peer was unreachable, or messages to it were dropped. */
  PEER_ERRORS("peerErrors", "peer error", "peer errors");

  private final String field;
  private final String singular;
  private final String plural;

  LogCount(String field, String singular, String plural) {
    this.field = field;
    this.singular = singular;
    this.plural = plural;
  }

  /** Returns the JSON field name. */
  public String field() {
    return field;
  }

  /** Returns the singular or plural noun for the count. */
  public String noun(long count) {
    return count == 1 ? singular : plural;
  }
}
