package org.etcdbench.report.quorum;

import org.etcdbench.core.result.EtcdMetric;

/** Advice for a slowdown that the number of members does not explain. */
public final class MemberChecks {
  public static final String DISKS_AND_DISTANCE =
      "Check whether the new members have slower disks ("
          + EtcdMetric.WAL_SYNC
          + ") or are further away ("
          + EtcdMetric.PEER_ROUND_TRIP
          + "), and whether the leader changed.";

  private MemberChecks() {}
}
