package org.etcdbench.core.result;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The result of checking for lost leases, which runs with a stalled disk do. One client for each
 * member renews a lease there, and replaces it when it has expired.
 *
 * @param ttlSeconds the time to live that etcd granted
 * @param longestStallSeconds the longest stall that ran to its end
 * @param leases how many were granted
 * @param acknowledged renewals that a member confirmed
 * @param failed renewals that got an error or no response
 * @param expired the leases that ended although their client wanted to keep them
 * @param leaderStallSeconds the longest stall of a leader that ran to its end; null in older
 *     results
 * @param failedListings how often a member did not list the leases; null in older results
 * @param unlistedSeconds the longest time without a current listing from any member; null in older
 *     results
 */
public record LeaseAudit(
    long ttlSeconds,
    double longestStallSeconds,
    long leases,
    long acknowledged,
    long failed,
    List<Expiry> expired,
    @Nullable Double leaderStallSeconds,
    @Nullable Long failedListings,
    @Nullable Double unlistedSeconds) {
  public LeaseAudit {
    expired = List.copyOf(expired);
  }

  /**
   * A lease that expired.
   *
   * @param member where it was renewed
   * @param run the 1-based run number
   * @param atSeconds when it was first missing, since the start of the load
   * @param sinceRenewalSeconds how long before that its last acknowledged renewal was sent
   * @param lost whether its renewals were acknowledged in time, so that etcd had to keep it
   */
  public record Expiry(
      String member, int run, double atSeconds, double sinceRenewalSeconds, boolean lost) {
    public Expiry {
      Objects.requireNonNull(member, "member is null");
    }
  }

  /** Whether etcd kept every lease whose renewals it acknowledged in time. */
  public boolean clean() {
    return expired.stream().noneMatch(Expiry::lost);
  }
}
