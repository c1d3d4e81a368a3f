package org.etcdbench.api.runner;

import java.util.OptionalLong;
import java.util.Set;
import org.etcdbench.core.cluster.Allowance;

/**
 * The safety settings for an existing cluster.
 *
 * @param gentle whether to replace the profile's load with a gentle one, unless an override sets it
 * @param keepKeys whether to skip the cleanup
 * @param removeLeftovers whether to delete the keys of earlier runs that are over
 * @param hashUpToBytes the largest database whose data is compared by hashes
 * @param quotaBytes the quota of members that do not report theirs; empty if it was not stated
 */
public record Safety(
    boolean gentle,
    boolean keepKeys,
    boolean removeLeftovers,
    Set<Allowance> allowed,
    long hashUpToBytes,
    OptionalLong quotaBytes) {

  public Safety {
    allowed = Set.copyOf(allowed);
  }
}
