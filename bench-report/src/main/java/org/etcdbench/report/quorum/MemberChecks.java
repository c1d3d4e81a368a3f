package org.etcdbench.report.quorum;

/** Advice for a slowdown that the number of members does not explain. */
public final class MemberChecks {
  public static final String DISKS_AND_DISTANCE =
      "Check whether the new members have slower disks (etcd_disk_wal_fsync_duration_seconds)"
          + " or are further away (etcd_network_peer_round_trip_time_seconds), and whether the leader changed.";

  private MemberChecks() {}
}
