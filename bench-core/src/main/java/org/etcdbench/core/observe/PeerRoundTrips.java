package org.etcdbench.core.observe;

import static org.etcdbench.core.util.Units.MS_PER_S;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.cluster.metrics.LifetimeReader.Lifetime;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.RoundTrips;

/**
 * Caps measured round trips at the values in etcd's metrics, because a busy member can delay every
 * timed request. These values are only an upper bound: one of etcd's two probers opens a connection
 * each time, which with TLS takes two more round trips and the CPU time of a handshake.
 */
public final class PeerRoundTrips {

  // from rafthttp/probing_status.go and xiang90/probing
  private static final int PROBERS = 2;
  private static final double SMOOTHING = 0.125;
  private static final double PROBE_EVERY_SEC = 4;
  private static final double FIRST_REPORT_SEC = 5;
  private static final double REPORT_EVERY_SEC = 30;

  /** With fewer reports, etcd's moving average is too biased by its initial zero. */
  private static final int MIN_REPORTS = 4;

  private static final int REPORTS_UNTIL_SETTLED = 20;

  private PeerRoundTrips() {}

  /**
   * Caps each round trip at the value that etcd reports.
   *
   * @param ofLeader the leader's metrics since it started
   * @param members maps member names to IDs
   */
  public static RoundTrips limited(
      RoundTrips measured, Lifetime ofLeader, List<MemberStatus> members) {
    Map<String, Double> limited = new HashMap<>(measured.toLeaderMs());
    for (MemberStatus member : members) {
      ofLeader
          .histogram(EtcdMetric.PEER_ROUND_TRIP + "{To=" + member.id() + "}")
          .flatMap(reports -> capMs(reports.count(), reports.mean().orElse(0)))
          .ifPresent(
              ms -> limited.computeIfPresent(member.name(), (name, own) -> Math.min(own, ms)));
    }
    return new RoundTrips(
        measured.leader(), limited, measured.clientMs(), measured.clientMsByMember());
  }

  /** The longest round trip that etcd's reports on a peer allow; empty if they are too few. */
  public static Optional<Double> capMs(long reports, double meanSec) {
    return reports < PROBERS * MIN_REPORTS
        ? Optional.empty()
        : Optional.of(MS_PER_S * meanSec / settledShare(reports / PROBERS));
  }

  /** The ratio of the first reports' mean to the true round trip. */
  static double settledShare(long reports) {
    double missing = 0;
    for (int i = 0; i < Math.min(reports, REPORTS_UNTIL_SETTLED); i++) {
      missing +=
          Math.pow(
              1 - SMOOTHING,
              Math.floor((FIRST_REPORT_SEC + i * REPORT_EVERY_SEC) / PROBE_EVERY_SEC));
    }
    return 1 - missing / reports;
  }
}
