package org.etcdbench.core.run.guard;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.ToLongBiFunction;
import java.util.stream.Stream;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.QuotaLimits;
import org.etcdbench.core.observe.SizeLimit;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.MemberStatus;

/** How far a load may fill members' databases. */
final class Headroom {
  private Headroom() {}

  /**
   * The limit of each member, by name. Empty for a managed cluster, where filling the database is
   * harmless and may be the purpose of the test.
   */
  static Map<String, SizeLimit> limits(Cluster cluster, ClusterSnapshot before) {
    return limits(
        cluster.limitsWithoutQuota(),
        cluster.limitsWithFreePages(),
        cluster.managed() ? ClusterSnapshot.NONE : before,
        cluster.stopAtQuotaPct());
  }

  static Map<String, SizeLimit> limits(
      Map<String, Long> withoutQuota,
      Map<String, Long> withFreePages,
      ClusterSnapshot before,
      int stopPct) {
    Map<String, SizeLimit> limits = new HashMap<>();
    withoutQuota.forEach((name, bytes) -> limits.put(name, SizeLimit.at(bytes)));
    // a member without an endpoint is not polled during a load, but it stores the same writes
    OptionalLong unwatched =
        before.others().stream()
            .flatMap(
                other ->
                    ofQuota(other, withFreePages, stopPct)
                        .map(limit -> roomBytes(other, limit))
                        .stream())
            .mapToLong(Long::longValue)
            .min();
    for (MemberStatus member : before.members()) {
      ofQuota(member, withFreePages, stopPct).ifPresent(limit -> limits.put(member.name(), limit));
      if (member.answered() && unwatched.isPresent()) {
        limits.merge(
            member.name(),
            SizeLimit.at(member.dbSizeBytes() + unwatched.getAsLong()),
            (own, other) -> own.stopAtBytes() <= other.stopAtBytes() ? own : other);
      }
    }
    return limits;
  }

  private static Optional<SizeLimit> ofQuota(
      MemberStatus member, Map<String, Long> withFreePages, int stopPct) {
    Long fileBytes = withFreePages.get(member.name());
    return member
        .quota()
        .map(
            quota ->
                fileBytes == null
                    ? SizeLimit.at(QuotaLimits.shareBytes(quota, stopPct))
                    : SizeLimit.withFreePages(fileBytes, quota));
  }

  private static long roomBytes(MemberStatus member, SizeLimit limit) {
    return limit.reliesOnFreePages()
        ? QuotaLimits.reusableBytes(member)
        : limit.freeBytes(member.dbSizeBytes());
  }

  /** The least room of any member for writes that are not checked in between; empty if unknown. */
  static OptionalLong freeBytes(ClusterSnapshot before, Map<String, SizeLimit> limits) {
    return least(before, limits, (member, limit) -> limit.freeBytes(member.dbSizeBytes()));
  }

  /** The least room of any member for a prefill, which is checked as it proceeds. */
  static long prefillBytes(ClusterSnapshot before, Map<String, SizeLimit> limits) {
    return least(before, limits, Headroom::roomBytes).orElse(Long.MAX_VALUE);
  }

  private static OptionalLong least(
      ClusterSnapshot before,
      Map<String, SizeLimit> limits,
      ToLongBiFunction<MemberStatus, SizeLimit> bytes) {
    return before.members().stream()
        .flatMap(
            member ->
                Stream.ofNullable(limits.get(member.name()))
                    .map(limit -> bytes.applyAsLong(member, limit)))
        .mapToLong(Long::longValue)
        .min();
  }
}
