package org.etcdbench.cluster.cpu;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.scenario.CpuShare;
import org.junit.jupiter.api.Test;

class ContainerCpusTest {
  private static final CpuShare TENTH = new CpuShare.Cpus(0.1);

  @Test
  void computesEachMembersQuota() {
    ContainerCpus cpus = ContainerCpus.of(TENTH, 3, true);

    assertThat(cpus.quota()).contains(new ContainerCpus.Quota(4000, 40_000, 1));
    assertThat(cpus.memberCpus())
        .isEqualTo(
            new MemberCpus(
                0.1,
                "limited to 4 ms per 40 ms by the container engine",
                MemberCpus.Method.REQUESTED_QUOTA));
  }

  @Test
  void sharesAllCpusWhereTheEngineCannotLimitThem() {
    ContainerCpus cpus = ContainerCpus.of(CpuShare.Rule.EQUAL, 1, false);

    assertThat(cpus.quota()).isEmpty();
    assertThat(cpus.memberCpus().sentence())
        .isEqualTo("Members share all CPUs: the container engine cannot limit CPUs on this kernel");
    assertThatThrownBy(() -> ContainerCpus.of(TENTH, 1, false))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("member-cpus is 0.1, but the container engine cannot limit CPUs");
  }

  @Test
  void setsNoLimitUnlessRequested() {
    assertThat(ContainerCpus.of(CpuShare.Rule.SHARED, 7, true).quota()).isEmpty();
  }
}
