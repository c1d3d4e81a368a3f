package org.etcdbench.core.run.guard;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.etcdbench.cluster.Allowance;
import org.etcdbench.cluster.QuotaLimits;
import org.etcdbench.core.observe.SizeLimit;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.ResultParts;
import org.junit.jupiter.api.Test;

class HeadroomTest {
  private static MemberStatus member(String name, long sizeBytes) {
    return ResultParts.member(name, "", "id-" + name)
        .with(MemberStatus::dbSizeBytes, sizeBytes)
        .build()
        .withQuota(1000);
  }

  private static Map<String, SizeLimit> limits(MemberStatus withoutEndpoint, Allowance... allowed) {
    return Headroom.limits(
        Map.of(),
        Map.of(),
        new ClusterSnapshot(
            null, List.of(member("m1", 100)), List.of(withoutEndpoint), null, null, null, ""),
        QuotaLimits.stopPct(Set.of(allowed)));
  }

  @Test
  void aFullerMemberWithoutAnEndpointLowersTheLimitOfTheOthers() {
    assertThat(limits(member("m2", 750))).isEqualTo(Map.of("m1", SizeLimit.at(100L + 800 - 750)));
  }

  @Test
  void anEmptierMemberWithoutAnEndpointChangesNothing() {
    assertThat(limits(member("m2", 50))).isEqualTo(Map.of("m1", SizeLimit.at(800)));
  }

  @Test
  void freePagesOfAMemberWithoutAnEndpointLetTheOthersGrow() {
    ClusterSnapshot cluster =
        new ClusterSnapshot(
            null,
            List.of(member("m1", 100), member("m2", 820)),
            List.of(member("m3", 821)),
            null,
            null,
            null,
            "");

    assertThat(Headroom.limits(Map.of(), Map.of("m2", 820L, "m3", 821L), cluster, 80))
        .isEqualTo(Map.of("m1", SizeLimit.at(100 + 410), "m2", new SizeLimit(821, 90)));
  }

  @Test
  void allowedGrowthRaisesTheLimitOfAllMembersTo95Percent() {
    assertThat(limits(member("m2", 50), Allowance.GROWTH))
        .isEqualTo(Map.of("m1", SizeLimit.at(950)));
    assertThat(limits(member("m2", 750), Allowance.GROWTH))
        .isEqualTo(Map.of("m1", SizeLimit.at(100L + 950 - 750)));
  }
}
