package org.etcdbench.cluster.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostListTest {
  @TempDir private Path directory;

  private static List<SshHost> parse(String text) {
    return HostList.parse("hosts.txt", text, "all").hosts();
  }

  private static SshHost plain(String name) {
    return new SshHost(name, name, null, null, null, null, null, null);
  }

  @Test
  void readsUserPortAddressDirectoryAndZone() {
    assertThat(parse("ops@h1.example.org:2222 address=10.0.0.1 DIR='/mnt/fast disk' zone=eu-1a"))
        .containsExactly(
            new SshHost(
                "h1.example.org",
                "h1.example.org",
                "ops",
                2222,
                null,
                "10.0.0.1",
                "/mnt/fast disk",
                "eu-1a"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "h1\nh2\nh3",
        "# spare\n\n h1 # first\r\n\th2\r\n; old\nh3\n\n",
        "h1,h2, h3,\n",
        "h[1:3]",
        "\"h1\"\nssh://h2\n'h3'",
        "[spare]\nh1\nh[2:3]\n[again]\nh1"
      })
  void readsOrdinaryLayoutsAlike(String text) {
    assertThat(parse(text)).containsExactly(plain("h1"), plain("h2"), plain("h3"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void readsAFileWithAByteOrderMark(String charset) throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("my hosts.txt"), "\ufeffh1\r\nh2\r\n", Charset.forName(charset));

    assertThat(HostList.of("--hosts", "@" + file).hosts())
        .containsExactly(plain("h1"), plain("h2"));
  }

  @ParameterizedTest
  @CsvSource({
    "h-[a:c], h-a h-b h-c",
    "h[01:05:2], h01 h03 h05",
    "r[1:2]-[a:b], r1-a r1-b r2-a r2-b"
  })
  void expandsRangesLikeAnsible(String pattern, String names) {
    assertThat(parse(pattern)).extracting(SshHost::host).containsExactly(names.split(" ", -1));
  }

  /** The expected users are those of ansible-inventory 2.14. */
  @ParameterizedTest
  @CsvSource({
    "'[etcd]|h1|[zone]|h1|[prod:children]|zone|[prod:vars]|ansible_user=a|[etcd:vars]|ansible_user=b', a",
    "'[etcd]|h1|[app]|h1|[prod:children]|app|[app:vars]|ansible_user=a|[etcd:vars]|ansible_user=b', a",
    "'[a]|h1|[b]|h1|[a:vars]|ansible_user=a|ansible_group_priority=2|[b:vars]|ansible_user=b', a"
  })
  void prefersTheDeepestGroupThenThePriorityThenTheLastName(String lines, String user) {
    assertThat(parse(lines.replace('|', '\n'))).extracting(SshHost::user).containsExactly(user);
  }

  @Test
  void readsIpv6AddressesWithAndWithoutAPort() {
    assertThat(parse("[2001:db8::1]:22\nops@2001:db8::2 address=[2001:db8::3]"))
        .extracting(SshHost::host, SshHost::port, SshHost::address)
        .containsExactly(tuple("2001:db8::1", 22, null), tuple("2001:db8::2", null, "2001:db8::3"));
  }

  @Test
  void namesHostsThatDifferOnlyInTheirPortByThatPort() {
    assertThat(parse("gate:2201\ngate:2202\nh3:22"))
        .extracting(SshHost::name)
        .containsExactly("gate:2201", "gate:2202", "h3");
  }

  @Test
  void appliesTheVariablesOfAnInventoryInAnsiblesOrder() throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("inventory.ini"),
            """
            bastion ansible_host=192.0.2.1
            [old]
            etcd[08:09] ansible_port=2200
            [new]
            big ansible_host=192.0.2.7 ip=10.0.0.7 ansible_user=own etcd_data_dir=/var/lib/etcd
            [etcd:children]
            old
            new
            [old:vars]
            zone = "rack a"
            [etcd:vars]
            zone=any
            dir=/mnt/fast disk
            [all:vars]
            ansible_user=ops
            ansible_ssh_common_args='-o ProxyCommand="false"'
            """);

    HostList list = HostList.of("--hosts", "@" + file + ":etcd");

    assertThat(list.hosts())
        .containsExactly(
            new SshHost("etcd08", "etcd08", "ops", 2200, null, null, "/mnt/fast disk", "rack a"),
            new SshHost("etcd09", "etcd09", "ops", 2200, null, null, "/mnt/fast disk", "rack a"),
            new SshHost(
                "big", "192.0.2.7", "own", null, null, "10.0.0.7", "/mnt/fast disk", "any"));
    assertThat(list.warnings())
        .singleElement()
        .asString()
        .contains("ansible_ssh_common_args is ignored");
    assertThat(HostList.read(file, "all").hosts()).hasSize(4);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> HostList.read(file, "db"))
        .withMessageEndingWith("has no group 'db'; its groups are all, old, new, etcd");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-oProxyCommand=x",
        "-l@h1",
        "h1;id",
        "$(id)",
        "`id`",
        "%h",
        "a|b",
        "o$ps@h1",
        "h1 address=-x",
        "h1 ansible_host=-oX",
        "h1 ansible_user=-oX"
      })
  void refusesWhatSshOrAShellWouldInterpret(String line) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> parse("h0\n" + line))
        .withMessageStartingWith("hosts.txt, line 2: ")
        .withMessageContaining(" must be ");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          h1 adress=10.0.0.1           | line 1: unknown setting 'adress'; use address, dir or zone
          10.0.0.1 h1                  | line 1: word 2 is not KEY=VALUE
          h1 dir='/mnt                 | line 1: the closing ' is missing
          h1:ssh                       | line 1: a port must be a number, got: 'ssh'
          h1:70000                     | line 1: a port must be 1..65535
          h1 address=10.0.0.1:2379     | line 1: address must be an IP address or a host name, without a port
          https://h1:2379              | line 1: expected [user@]host[:port], not a URL
          h1,H1                        | line 1: the host H1 is listed twice
          h1 ansible_host={{name}}     | line 1: ansible_host is a template
          h[1:33]                      | lists more than the limit of 32 hosts
          h[1:999999]                  | a range must ascend and have at most 10000 hosts
          all:                         | YAML inventories are not supported
          ` # nothing`                 | lists no hosts
          """)
  void saysWhatIsWrongAndWhere(String text, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> parse(text))
        .withMessageStartingWith("hosts.txt")
        .withMessageContaining(message);
  }

  @Test
  void ignoresACommentAfterAGroupVariable() {
    String inventory =
        """
        [etcd]
        h1
        [etcd:vars]
        ansible_port=2222  # not 22
        dir="/mnt/disk #2" # the "fast" one
        ansible_private_key_file=/keys/#4
        """;

    assertThat(parse(inventory))
        .containsExactly(
            new SshHost("h1", "h1", null, 2222, "/keys/#4", null, "/mnt/disk #2", null));
  }

  @Test
  void saysThatAnInvalidValueMayComeFromAGroup() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> parse("[etcd]\nh1\n[etcd:vars]\nansible_port=ssh"))
        .withMessage(
            "hosts.txt, line 2 or the :vars of its groups: a port must be a number, got: 'ssh'");
  }

  @Test
  void neverShowsAPassword() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> parse("h1 ansible_password=my secret"))
        .withMessageNotContaining("secret");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> parse("ops:secret@h1"))
        .withMessageContaining("password")
        .withMessageNotContaining("secret");
  }

  @Test
  void suggestsTheAtSignForAFileName() throws IOException {
    Path file = Files.writeString(directory.resolve("hosts.txt"), "h1");

    assertThatIllegalArgumentException()
        .isThrownBy(() -> HostList.of("--hosts", file.toString()))
        .withMessageContaining("write @" + file);
  }
}
