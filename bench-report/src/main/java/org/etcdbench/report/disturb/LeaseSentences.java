package org.etcdbench.report.disturb;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.LeaseAudit;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.util.Words;
import org.etcdbench.report.util.StoredTexts;

/** Describes an audit of leases. */
final class LeaseSentences {
  private LeaseSentences() {}

  /** Whether leases were lost, whether others expired, and what the audit may have missed. */
  static List<String> of(LeaseAudit audit, List<DisturbStep> steps, int runs) {
    List<String> sentences = new ArrayList<>();
    sentences.add(
        untested(audit, steps)
            ? "Leases were not tested, which needs a completed stall of the leader of at least "
                + audit.ttlSeconds()
                + " s."
            : lost(audit, runs));
    notRenewed(audit, runs).ifPresent(sentences::add);
    failedListings(audit).ifPresent(sentences::add);
    return sentences;
  }

  /**
   * Whether no lease was lost, but none was at risk. Only a leader revokes leases, so it must have
   * stalled for their TTL.
   */
  static boolean untested(LeaseAudit audit, List<DisturbStep> steps) {
    return audit.clean() && StoredTexts.leaderStallSeconds(audit, steps) < audit.ttlSeconds();
  }

  /**
   * A stalled member's listings always fail. A loss is missed only if no member shows it before the
   * TTL is over.
   */
  private static Optional<String> failedListings(LeaseAudit audit) {
    Long failed = audit.failedListings();
    Double seconds = audit.unlistedSeconds();
    if (failed == null || seconds == null || failed == 0) {
      return Optional.empty();
    }
    return Optional.of(
        Units.groupedCount(failed, "listing")
            + " of the leases failed; they went unchecked for up to "
            + Units.fixed(seconds, 1)
            + " s"
            + (2 * seconds >= audit.ttlSeconds() ? ", which can hide a loss." : "."));
  }

  static String lost(LeaseAudit audit, int runs) {
    if (audit.clean()) {
      return "No renewed lease was lost ("
          + audit.leases()
          + " checked, with a TTL of "
          + audit.ttlSeconds()
          + " s).";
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
        + Words.list(expired.stream().map(LeaseAudit.Expiry::member).distinct().sorted().toList())
        + (expired.size() == 1 ? ", at " : ", from ")
        + Units.minutesAndSeconds(expired.get(0).atSeconds())
        + ")";
  }
}
