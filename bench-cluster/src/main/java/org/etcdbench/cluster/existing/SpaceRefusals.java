package org.etcdbench.cluster.existing;

import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.cluster.Allowance;
import org.etcdbench.cluster.GrowthAdvice;
import org.etcdbench.cluster.QuotaLimits;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.util.Words;

/** Explains why the databases of an existing cluster have no room for a run. */
record SpaceRefusals(ClusterSnapshot cluster, GrowthAdvice advice, PageReuse reuse) {
  /** Returns the reasons; empty if the databases may grow by this many bytes. */
  List<String> of(long growthBytes) {
    List<MemberStatus> full =
        cluster.answered().stream()
            .filter(member -> Fitness.fullerThan(member, QuotaLimits.START_PCT))
            .filter(member -> !reuse.covers(member))
            .toList();
    if (!full.isEmpty()) {
      return List.of(full(full) + remedy(full));
    }
    List<MemberStatus> tight = limited().stream().filter(one -> growthBytes > room(one)).toList();
    List<MemberStatus> known = tight.stream().filter(one -> one.quota().isPresent()).toList();
    List<MemberStatus> unknown = tight.stream().filter(one -> one.quota().isEmpty()).toList();
    List<String> refusals = new ArrayList<>();
    if (!known.isEmpty()) {
      refusals.add(tooSmall(known, growthBytes));
    }
    if (!unknown.isEmpty()) {
      refusals.add(withoutQuota(unknown, growthBytes));
    }
    return refusals;
  }

  private static String full(List<MemberStatus> members) {
    boolean one = members.size() == 1;
    return (one ? "the database of " : "the databases of ")
        + names(members)
        + (one ? " is " : " are ")
        + range(members, MemberStatus::dbSizeBytes)
        + ", more than "
        + share(members);
  }

  private String remedy(List<MemberStatus> full) {
    boolean one = full.size() == 1;
    long reusable = full.stream().mapToLong(QuotaLimits::reusableBytes).min().orElseThrow();
    String defragment = one ? "defragment it" : "defragment them";
    if (reusable == 0) {
      return "; compact and "
          + defragment
          + (one ? ", or raise its quota" : ", or raise their quota");
    }
    if (full.stream().anyMatch(reuse::outgrew)) {
      return ", and grew although pages are free; " + defragment;
    }
    return "; a run may write "
        + Units.bytes(reusable)
        + " into the free pages, but "
        + (reuse.writeBytes().isPresent()
            ? "this one may write " + Units.bytes(reuse.writeBytes().getAsLong()) + "; write less"
            : "the writes of this one have no bound; set a rate or a number of requests")
        + ", or "
        + defragment;
  }

  private String tooSmall(List<MemberStatus> members, long growthBytes) {
    return "this run will add about "
        + Units.bytes(growthBytes)
        + ", but "
        + names(members)
        + " can grow by only "
        + range(members, SpaceRefusals::room)
        + ", to "
        + share(members)
        + "; "
        + writeLess()
        + ", or add "
        + Allowance.GROWTH.option()
        + " to let a run continue to "
        + QuotaLimits.MAX_PCT
        + "%";
  }

  private String withoutQuota(List<MemberStatus> members, long growthBytes) {
    return "the quota of "
        + names(members)
        + " is unknown, so database growth is limited to "
        + range(members, SpaceRefusals::room)
        + ", but this run may need "
        + Units.bytes(growthBytes)
        + "; "
        + writeLess()
        + ", "
        + QuotaLimits.HOW_TO_STATE;
  }

  private String writeLess() {
    return advice.within(limited().stream().mapToLong(SpaceRefusals::room).min().orElseThrow());
  }

  /** A member with neither an endpoint nor a known quota sets no limit. */
  private List<MemberStatus> limited() {
    return cluster.answered().stream()
        .filter(member -> member.quota().isPresent() || cluster.members().contains(member))
        .filter(member -> !reuse.covers(member))
        .toList();
  }

  private static long room(MemberStatus member) {
    long limit =
        member
            .quota()
            .map(quota -> QuotaLimits.shareBytes(quota, QuotaLimits.START_PCT))
            .orElseGet(() -> QuotaLimits.limitWithoutQuota(member.dbSizeBytes()));
    return limit - member.dbSizeBytes();
  }

  private static String share(List<MemberStatus> members) {
    return QuotaLimits.START_PCT
        + (members.size() == 1 ? "% of its quota of " : "% of their quota of ")
        + range(members, member -> member.quota().orElseThrow());
  }

  private static String names(List<MemberStatus> members) {
    return Words.list(members.stream().map(MemberStatus::name).sorted().toList());
  }

  private static String range(List<MemberStatus> members, ToLongFunction<MemberStatus> bytes) {
    LongSummaryStatistics all = members.stream().mapToLong(bytes).summaryStatistics();
    return Stream.of(all.getMin(), all.getMax())
        .map(Units::bytes)
        .distinct()
        .collect(Collectors.joining(" to "));
  }
}
