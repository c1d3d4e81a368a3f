package org.etcdbench.core.result;

/**
 * A figure used to identify a scenario's bottleneck. Member figures come from etcd's metrics.
 * Unavailable figures are absent, never zero.
 */
public enum Indicator {
  /** CPU utilization of the generator's machine, in percent of all CPUs. */
  MACHINE_BUSY_PCT,
  /** CPU steal time of the generator's machine, in percent of all CPUs. */
  MACHINE_STOLEN_PCT,
  /** CPU usage of unrelated processes, in percent of all CPUs. Only if all members are local. */
  OTHERS_BUSY_PCT,
  /** The highest use of a pinned member's cores by unrelated processes, in percent of those. */
  OTHERS_ON_CORES_PCT,
  /** CPU of the generator's process, in percent of one CPU. */
  GENERATOR_CPU_PCT,
  /** CPU of the leader's process, in percent of one CPU. */
  LEADER_CPU_PCT,
  /** The leader's CPU limit, in percent of one CPU. */
  LEADER_CPU_LIMIT_PCT,
  /** Percentage of scheduler periods in which the leader was throttled. */
  LEADER_THROTTLED_PCT,
  /** Highest percentage of time that any member waited for a CPU used by other processes. */
  MEMBER_CPU_WAIT_PCT,
  /** CPU of the busiest other member's process, in percent of one CPU. */
  FOLLOWER_CPU_PCT,
  /** Mean time of the leader's WAL syncs, in milliseconds. */
  FSYNC_MEAN_MS,
  /** 99th percentile of the leader's WAL syncs, in milliseconds, estimated from its histogram. */
  FSYNC_P99_MS,
  /** Share of the time in which the leader was syncing its WAL, in percent. */
  FSYNC_BUSY_PCT,
  /**
   * Mean WAL sync time of the least throttled member, in milliseconds. This best reflects the disk,
   * because throttling inflates sync times.
   */
  DISK_SYNC_MEAN_MS,
  /** Mean time of the WAL syncs of the follower that completes the quorum, in milliseconds. */
  QUORUM_FSYNC_MEAN_MS,
  /** Mean round trip, as etcd sees it, from the leader to the peer that completes the quorum. */
  QUORUM_ROUND_TRIP_MS,
  /** 99th percentile of the slowest member's backend commits, in milliseconds, estimated. */
  COMMIT_P99_MS,
  /** Mean time that the leader took to apply an entry, in milliseconds; etcd 3.5 and later. */
  APPLY_MEAN_MS,
  /** Share of the time in which the busiest member was applying, in percent; 3.5 and later. */
  APPLY_BUSY_PCT,
  /** Peak number of committed but unapplied proposals on any member. */
  PROPOSALS_UNAPPLIED,
  /** Proposals committed for each WAL sync of the leader. */
  PROPOSALS_PER_FSYNC,
  /** Traffic from the leader to its peers, in bytes per second. */
  PEER_BYTES_PER_SEC,
  /** Total number of slow applies reported by all members. */
  SLOW_APPLIES,
  /** CPU usage of the busiest member's host, with steal time, in percent of all its CPUs. */
  HOST_BUSY_PCT,
  /** Outgoing network traffic of the leader's host, in bytes per second. */
  LEADER_LINK_BYTES_PER_SEC
}
