package org.etcdbench.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Set;
import org.etcdbench.cluster.ssh.HostList;
import org.etcdbench.cluster.ssh.SshSettings;
import org.etcdbench.core.plan.EtcdSecurity;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.util.BuiltInProfiles;
import org.junit.jupiter.api.Test;

class SystemCheckTest {
  private static final SystemCheck MAC = new SystemCheck("Mac OS X");
  private static final Site HERE = new Site.Local(LocalEtcd.ANY, EtcdSecurity.NONE);

  private static Plan plan(String profile, String... overrides) {
    return new RunProfile(profile, BuiltInProfiles.text(profile).orElseThrow(), List.of(), Set.of())
        .withOverrides(List.of(overrides))
        .plan(MemberNames.ours());
  }

  @Test
  void refusesBuildsSideBySideOnlyWithoutLinux() {
    Job job = Job.ofVariant("a", plan("regression"), HERE);

    assertThatThrownBy(() -> MAC.check(job)).isInstanceOf(RunRefusedException.class);
    assertThat(new SystemCheck("Linux").check(job)).isEmpty();
  }

  @Test
  void warnsOfTheMissingEstimateOnlyIfSizesAreCompared() {
    assertThat(MAC.check(new Job("a", plan("quick"), HERE)).orElseThrow())
        .contains("CPU time", "separate machines");
    assertThat(MAC.check(new Job("a", plan("quick", "members=3"), HERE)).orElseThrow())
        .contains("CPU time")
        .doesNotContain("separate machines");
  }

  @Test
  void acceptsMembersOnLinuxHostsAndRunsWithoutMembers() {
    Site hosts =
        new Site.Hosts(
            new SshSettings(HostList.of("hosts", "a").hosts()), LocalEtcd.ANY, EtcdSecurity.NONE);

    assertThat(MAC.check(Job.ofVariant("a", plan("regression"), hosts))).isEmpty();
    assertThat(MAC.check(new Job("a", plan("quick", "driver=loopback"), HERE))).isEmpty();
  }
}
