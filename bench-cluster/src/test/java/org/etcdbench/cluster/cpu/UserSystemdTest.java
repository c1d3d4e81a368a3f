package org.etcdbench.cluster.cpu;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.etcdbench.core.result.MemberCpus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the commands. {@code .ci/kernels} runs them. */
class UserSystemdTest {
  private static final List<String> ETCD = List.of("etcd");

  private final UserSystemd systemd =
      new UserSystemd(
          new Share(0.1, 3, MemberCpus.Method.REQUESTED_QUOTA), Path.of("/run"), Path.of("/user"));

  @Test
  void startsTheFirstMembersWithoutAQuota() {
    assertThat(systemd.within("a", 0, ETCD)).noneMatch(word -> word.contains("CPUQuota"));
  }

  @Test
  void startsALaterMemberWithItsQuotaAndBurst() throws IOException {
    systemd.hold("a");

    assertThat(systemd.within("a", 3, ETCD))
        .contains("--property=CPUQuota=10.00%", "--property=CPUQuotaPeriodSec=40000us")
        .anyMatch(word -> word.endsWith(".scope/cpu.max.burst"));
  }

  @ParameterizedTest
  @CsvSource({"0.1, 4000", "0.12, 3999", "0.24, 4000", "0.36, 3999", "0.48, 3999", "1.5, 6000"})
  void keepsTheBurstWithinTheQuotaThatSystemdRoundsDown(double cpus, int burstUs)
      throws IOException {
    UserSystemd laptop =
        new UserSystemd(
            new Share(cpus, 7, MemberCpus.Method.SIMULTANEOUS_QUOTA),
            Path.of("/run"),
            Path.of("/user"));
    laptop.hold("a");

    assertThat(laptop.within("a", 0, ETCD))
        .anyMatch(word -> word.startsWith("echo " + burstUs + " "));
  }

  @Test
  void givesARestartedMemberANewScope() {
    assertThat(systemd.within("a", 0, ETCD)).isNotEqualTo(systemd.within("a", 0, ETCD));
  }
}
