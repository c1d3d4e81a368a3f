package org.etcdbench.core.run.guard;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.QuotaLimits;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.MemberStatus;

/** How far a load may fill members' databases. */
final class Headroom {
  private Headroom() {}

  /**
   * The database size at which a load must stop, by member name. Empty for a managed cluster, where
   * filling the database is harmless and may be the purpose of the test.
   */
  static Map<String, Long> stopAtBytes(Cluster cluster, ClusterSnapshot before) {
    return cluster.managed()
        ? new HashMap<>(cluster.limitsWithoutQuota())
        : limits(cluster.limitsWithoutQuota(), before, cluster.stopAtQuotaPct());
  }

  static Map<String, Long> limits(
      Map<String, Long> withoutQuota, ClusterSnapshot before, int stopPct) {
    Map<String, Long> sizes = new HashMap<>(withoutQuota);
    OptionalLong unwatched = unwatchedFreeBytes(before, stopPct);
    for (MemberStatus member : before.members()) {
      member
          .quota()
          .map(quota -> QuotaLimits.shareBytes(quota, stopPct))
          .ifPresent(bytes -> sizes.put(member.name(), bytes));
      if (member.answered() && unwatched.isPresent()) {
        sizes.merge(member.name(), member.dbSizeBytes() + unwatched.getAsLong(), Math::min);
      }
    }
    return sizes;
  }

  /**
   * The least space left on a member without an endpoint. It is not polled during a load, but it
   * stores the same writes, so the other members may grow by no more than this.
   */
  private static OptionalLong unwatchedFreeBytes(ClusterSnapshot before, int stopPct) {
    return before.others().stream()
        .flatMap(
            other ->
                other
                    .quota()
                    .map(quota -> QuotaLimits.shareBytes(quota, stopPct) - other.dbSizeBytes())
                    .stream())
        .mapToLong(free -> Math.max(0, free))
        .min();
  }

  /** Returns the smallest remaining database space of any member; empty if unknown. */
  static OptionalLong freeBytes(ClusterSnapshot before, Map<String, Long> stopAtBytes) {
    return before.members().stream()
        .filter(member -> stopAtBytes.containsKey(member.name()))
        .mapToLong(
            member ->
                Math.max(
                    0,
                    stopAtBytes.getOrDefault(member.name(), Long.MAX_VALUE) - member.dbSizeBytes()))
        .min();
  }
}
