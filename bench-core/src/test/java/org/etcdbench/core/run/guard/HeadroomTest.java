package org.etcdbench.core.run.guard;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.etcdbench.cluster.Allowance;
import org.etcdbench.cluster.QuotaLimits;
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

  private static Map<String, Long> limits(MemberStatus withoutEndpoint, Allowance... allowed) {
    return Headroom.limits(
        Map.of(),
        new ClusterSnapshot(
            null, List.of(member("m1", 100)), List.of(withoutEndpoint), null, null, null, ""),
        QuotaLimits.stopPct(Set.of(allowed)));
  }

  @Test
  void aFullerMemberWithoutAnEndpointLowersTheLimitOfTheOthers() {
    assertThat(limits(member("m2", 750))).isEqualTo(Map.of("m1", 100L + 800 - 750));
  }

  @Test
  void anEmptierMemberWithoutAnEndpointChangesNothing() {
    assertThat(limits(member("m2", 50))).isEqualTo(Map.of("m1", 800L));
  }

  @Test
  void allowedGrowthRaisesTheLimitOfAllMembersTo95Percent() {
    assertThat(limits(member("m2", 50), Allowance.GROWTH)).isEqualTo(Map.of("m1", 950L));
    assertThat(limits(member("m2", 750), Allowance.GROWTH))
        .isEqualTo(Map.of("m1", 100L + 950 - 750));
  }
}
