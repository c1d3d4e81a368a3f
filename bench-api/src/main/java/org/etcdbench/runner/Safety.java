package org.etcdbench.runner;

import com.google.common.collect.Sets;
import java.util.OptionalLong;
import java.util.Set;
import org.etcdbench.cluster.Allowance;

/**
 * The safety settings for an existing cluster.
 *
 * @param gentle whether to replace the profile's load with a gentle one, unless an override sets it
 * @param consent whether the user accepts a heavy load on a cluster that is in use
 * @param keepKeys whether to skip the cleanup
 * @param removeLeftovers whether to delete the keys of earlier runs that are over
 * @param hashUpToBytes the largest database whose data is compared by hashes; 0 for none
 * @param quotaBytes the quota of members that do not report theirs; empty if it was not stated
 */
public record Safety(
    boolean gentle,
    boolean consent,
    boolean keepKeys,
    boolean removeLeftovers,
    Set<Allowance> allowed,
    long hashUpToBytes,
    OptionalLong quotaBytes) {

  /** The settings of a user who has stated none. */
  public static final Safety DEFAULT =
      new Safety(false, false, false, false, Set.of(), 0, OptionalLong.empty());

  public Safety {
    allowed = Set.copyOf(allowed);
  }

  public Safety withGentleLoad() {
    return new Safety(true, consent, keepKeys, removeLeftovers, allowed, hashUpToBytes, quotaBytes);
  }

  public Safety withConsent() {
    return new Safety(gentle, true, keepKeys, removeLeftovers, allowed, hashUpToBytes, quotaBytes);
  }

  public Safety allowing(Allowance action) {
    Set<Allowance> more = Sets.union(allowed, Set.of(action));
    return new Safety(gentle, consent, keepKeys, removeLeftovers, more, hashUpToBytes, quotaBytes);
  }

  public Safety withHashesUpTo(long bytes) {
    return new Safety(gentle, consent, keepKeys, removeLeftovers, allowed, bytes, quotaBytes);
  }

  public Safety withQuota(long bytes) {
    return new Safety(
        gentle, consent, keepKeys, removeLeftovers, allowed, hashUpToBytes, OptionalLong.of(bytes));
  }
}
