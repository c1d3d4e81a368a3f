package org.etcdbench.report.summary.internal.disturb;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.result.LeaseAudit;
import org.etcdbench.core.result.member.SlowMembers;

/** Describes an audit of leases. */
public final class LeaseSentences {
  private LeaseSentences() {}

  /** Whether leases were lost, and then whether others expired. */
  public static List<String> of(LeaseAudit audit, int runs) {
    return Stream.concat(Stream.of(lost(audit, runs)), notRenewed(audit, runs).stream()).toList();
  }

  /** Whether no lease was lost, but no stall lasted long enough to put one at risk. */
  public static boolean untested(LeaseAudit audit) {
    return audit.clean() && audit.longestStallSeconds() < audit.ttlSeconds();
  }

  private static String lost(LeaseAudit audit, int runs) {
    if (audit.clean()) {
      return "No renewed lease was lost ("
          + audit.leases()
          + " checked, with a TTL of "
          + audit.ttlSeconds()
          + " s"
          + (untested(audit) ? "; only a longer stall tests that)." : ").");
    }
    List<LeaseAudit.Expiry> lost =
        audit.expired().stream().filter(LeaseAudit.Expiry::lost).toList();
    return Units.count(lost.size(), "lease")
        + " of "
        + audit.ttlSeconds()
        + " s expired although renewals were acknowledged in time"
        + where(lost, runs)
        + ". etcd 3.4.31 and 3.5.13 fixed such a bug (etcd#15247).";
  }

  /** The leases that etcd was right to expire; empty if there are none. */
  private static Optional<String> notRenewed(LeaseAudit audit, int runs) {
    List<LeaseAudit.Expiry> late = audit.expired().stream().filter(one -> !one.lost()).toList();
    return late.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Units.count(late.size(), "lease")
                + " expired because renewals failed"
                + where(late, runs)
                + ".");
  }

  private static String where(List<LeaseAudit.Expiry> expired, int runs) {
    if (runs > 1) {
      return " (in "
          + expired.stream().map(LeaseAudit.Expiry::run).distinct().count()
          + " of "
          + runs
          + " runs)";
    }
    return " (on "
        + SlowMembers.list(
            expired.stream().map(LeaseAudit.Expiry::member).distinct().sorted().toList())
        + (expired.size() == 1 ? ", at " : ", from ")
        + Units.minutesAndSeconds(expired.get(0).atSeconds())
        + ")";
  }
}
