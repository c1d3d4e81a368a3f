package org.etcdbench.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.etcdbench.cluster.ssh.MemberPorts;
import org.etcdbench.cluster.ssh.SshHost;
import org.etcdbench.cluster.ssh.SshSettings;
import org.etcdbench.core.result.HostSetup;
import org.etcdbench.runner.Site;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostsTest {
  private static final Hosts TWO = Hosts.of("a", "bench@b:2222");

  private static List<String> names(Hosts hosts) {
    return hosts.site().ssh().hosts().stream().map(SshHost::host).toList();
  }

  @Test
  void hasTheDefaultsThatItsMethodsState() {
    Site.Hosts site = TWO.site();

    assertThat(names(TWO)).containsExactly("a", "b");
    assertThat(site.ssh().ports()).isEqualTo(new MemberPorts(23790, 23791, null));
    assertThat(site.ssh().order()).isEqualTo(HostSetup.Order.ROTATE);
    assertThat(site.ssh().allowOtherEtcd()).isFalse();
    assertThat(site.security().tls()).isTrue();
  }

  @Test
  void eachSettingKeepsTheOthers() {
    Path config = Path.of("config");

    Site.Hosts site =
        TWO.withoutTls().sshConfig(config).ports(4000, 4001).inFixedOrder().allowOtherEtcd().site();

    assertThat(site.ssh())
        .isEqualTo(
            new SshSettings(
                TWO.site().ssh().hosts(),
                config,
                HostSetup.Order.FIXED,
                true,
                new MemberPorts(4000, 4001, null)));
    assertThat(site.security().tls()).isFalse();
    assertThat(TWO.ports(4000, 4001, 4002).site().ssh().ports())
        .isEqualTo(new MemberPorts(4000, 4001, 4002));
  }

  @Test
  void refusesPortsThatAreEqualOrPrivileged() {
    assertThatIllegalArgumentException().isThrownBy(() -> TWO.ports(4000, 4000));
    assertThatIllegalArgumentException().isThrownBy(() -> TWO.ports(4000, 4001, 80));
  }

  @Test
  void readsAllHostsOfAnInventoryOrOneGroup(@TempDir Path folder) throws IOException {
    Path inventory = Files.writeString(folder.resolve("hosts.ini"), "[etcd]\na\nb\n[web]\nc\n");

    assertThat(names(Hosts.read(inventory))).containsExactly("a", "b", "c");
    assertThat(names(Hosts.read(inventory, "etcd"))).containsExactly("a", "b");
    assertThatIllegalArgumentException().isThrownBy(() -> Hosts.read(folder.resolve("absent")));
  }
}
