package org.etcdbench.core.disturb;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.etcdbench.cluster.LeaseClient;
import org.etcdbench.core.result.LeaseAudit;
import org.etcdbench.core.util.Units;

/**
 * Records how long etcd has promised to keep each lease, and judges those that end. A promise
 * counts from when the request was sent, and an end from when it was seen, so a delay in the client
 * never blames etcd. Times are in nanoseconds since the load started. Thread-safe.
 */
final class LeaseLedger {
  private final int run;
  private final Map<String, Held> byMember = new TreeMap<>();
  private final List<LeaseAudit.Expiry> expired = new ArrayList<>();
  private long ttlSeconds;
  private long leases;
  private long acknowledged;
  private long failed;
  private long failedListings;
  private long listedRevision;
  private long listedNs;
  private long longestUnlistedNs;

  /**
   * A lease that has not been seen to end.
   *
   * @param promised the period in which it must exist
   */
  private record Held(LeaseClient.Granted lease, Span promised) {
    long ttlNs() {
      return lease.ttl().toNanos();
    }
  }

  LeaseLedger(int run) {
    this.run = run;
  }

  /** The ID of the lease that is renewed at a member; empty if it needs a new one. */
  synchronized Optional<Long> lease(String member) {
    return Optional.ofNullable(byMember.get(member)).map(held -> held.lease().id());
  }

  synchronized void granted(String member, LeaseClient.Granted lease, long sentNs) {
    leases++;
    ttlSeconds = lease.ttl().toSeconds();
    byMember.put(member, new Held(lease, new Span(sentNs, sentNs + lease.ttl().toNanos())));
  }

  synchronized void renewed(String member, long sentNs, long acknowledgedNs) {
    acknowledged++;
    Held held = byMember.get(member);
    if (held != null) {
      long untilNs = sentNs + held.ttlNs();
      // after a late renewal, a rightful revocation may still be on its way
      long fromNs = acknowledgedNs > held.promised().toNs() ? untilNs : held.promised().fromNs();
      byMember.put(member, new Held(held.lease(), new Span(fromNs, untilNs)));
    }
  }

  synchronized void listingFailed(long atNs) {
    failedListings++;
    longestUnlistedNs = Math.max(longestUnlistedNs, atNs - listedNs);
  }

  synchronized void renewalFailed() {
    failed++;
  }

  /**
   * Ends the leases that are missing, unless the listing is from before their keys were written.
   */
  synchronized void listed(LeaseClient.Listing listing, long atNs) {
    longestUnlistedNs = Math.max(longestUnlistedNs, atNs - listedNs);
    // a stalled member repeats an old listing, while the load's writes advance the others
    if (listing.revision() > listedRevision) {
      listedRevision = listing.revision();
      listedNs = atNs;
    }
    new TreeMap<>(byMember)
        .forEach(
            (member, held) -> {
              if (listing.revision() >= held.lease().revision()
                  && !listing.ids().contains(held.lease().id())) {
                ended(member, atNs);
              }
            });
  }

  synchronized void ended(String member, long atNs) {
    Held held = byMember.remove(member);
    if (held != null) {
      long renewedNs = held.promised().toNs() - held.ttlNs();
      expired.add(
          new LeaseAudit.Expiry(
              member,
              run,
              atNs / Units.NS_PER_S,
              Math.max(0, atNs - renewedNs) / Units.NS_PER_S,
              atNs >= held.promised().fromNs() && atNs < held.promised().toNs()));
    }
  }

  synchronized LeaseAudit audit(List<CompletedStall> stalls) {
    return new LeaseAudit(
        ttlSeconds,
        longestSeconds(stalls.stream()),
        leases,
        acknowledged,
        failed,
        expired,
        longestSeconds(stalls.stream().filter(CompletedStall::leader)),
        failedListings,
        longestUnlistedNs / Units.NS_PER_S);
  }

  private static double longestSeconds(Stream<CompletedStall> stalls) {
    return stalls.mapToLong(stall -> stall.length().toNanos()).max().orElse(0) / Units.NS_PER_S;
  }
}
