package org.etcdbench.core.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.etcdbench.core.access.AccessSettings;
import org.etcdbench.core.access.Tls;
import org.etcdbench.core.plan.EtcdSecurity;
import org.etcdbench.core.plan.Plan;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the TLS and authentication settings of profiles. */
class AccessProfileTest {
  private static final String ROWS = "\nscenarios: [{operation: put}]";

  @TempDir Path dir;

  private AccessSettings access(String yaml, String... overrides)
      throws IOException, ProfileException {
    Path file = Files.writeString(dir.resolve("p.yaml"), yaml + ROWS);
    return Profiles.access(
        file.toString(),
        Profiles.text(file),
        Stream.of(overrides).map(ProfileOverride::parse).toList());
  }

  @Test
  void readsHowLocalMembersAreSecured() throws ProfileException {
    assertThat(TestProfiles.plan("etcd: { tls: true }" + ROWS).security())
        .isEqualTo(new EtcdSecurity(true, false));
    assertThat(TestProfiles.plan("etcd: { auth: true }" + ROWS, "etcd.tls=true").security())
        .isEqualTo(new EtcdSecurity(true, true));
    assertThat(TestProfiles.plan(ROWS).security()).isEqualTo(EtcdSecurity.NONE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"etcd: { tls: true }", "etcd: { auth: true }"})
  void rejectsSecuritySettingsWithTheLoopbackDriver(String yaml) throws ProfileException {
    assertThatThrownBy(() -> TestProfiles.plan(yaml + ROWS, "driver=loopback"))
        .isInstanceOf(ProfileException.class)
        .hasMessageEndingWith(
            "the loopback driver does not connect to etcd, so etcd.tls and etcd.auth must be false");
    assertThat(
            TestProfiles.plan(yaml + ROWS, "driver=loopback", "etcd.tls=false", "etcd.auth=false"))
        .extracting(Plan::security)
        .isEqualTo(EtcdSecurity.NONE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"etcd: { version: 3.5 }", "etcd: { args: ['--snapshot-count=9'] }"})
  void rejectsEtcdSettingsWithTheLoopbackDriver(String yaml) throws ProfileException {
    assertThatThrownBy(() -> TestProfiles.plan(yaml + ROWS, "driver=loopback"))
        .isInstanceOf(ProfileException.class)
        .hasMessageEndingWith(
            "the loopback driver does not connect to etcd; remove etcd.version, etcd.args, etcd.flags and etcd.env");
    assertThat(TestProfiles.plan(yaml + ROWS)).isNotNull();
  }

  @Test
  void rejectsEtcdArgumentsForAnExistingCluster() throws Exception {
    assertThatThrownBy(() -> access("etcd: { args: ['--snapshot-count=9'] }"))
        .isInstanceOf(ProfileException.class)
        .hasMessageContaining("etcd.args applies only to managed members");
    // The version is checked later, after connecting to the members.
    assertThat(access("etcd: { version: 3.5 }")).isEqualTo(AccessSettings.NONE);
  }

  @Test
  void rejectsPeerDelayForAnExistingCluster() throws Exception {
    assertThatThrownBy(() -> access("peer-delay: 1ms"))
        .isInstanceOf(ProfileException.class)
        .hasMessageEndingWith(
            "peer-delay applies only to managed members, not to an existing cluster; remove it or use"
                + " -p peer-delay=0ms");
    assertThat(access("peer-delay: 1ms", "peer-delay=0ms")).isEqualTo(AccessSettings.NONE);
  }

  @Test
  void readsEveryKeyOfAccess() throws Exception {
    String yaml =
        """
        access:
          cacert: ca.crt
          cert: client.crt
          key: client.key
          insecure-skip-tls-verify: false
          server-name: etcd.example.org
          user: bench
          password-file: password.txt
        """;

    assertThat(access(yaml))
        .isEqualTo(
            new AccessSettings(
                new Tls(
                    Path.of("ca.crt"),
                    Path.of("client.crt"),
                    Path.of("client.key"),
                    false,
                    "etcd.example.org"),
                "bench",
                Path.of("password.txt")));
    assertThat(access(yaml, "access.user=other").user()).isEqualTo("other");
    assertThat(access("")).isEqualTo(AccessSettings.NONE);
  }

  @Test
  void rejectsConflictingAccessKeys() {
    String yaml = "access: { cert: client.crt }";

    assertThatThrownBy(() -> access(yaml))
        .isInstanceOf(ProfileException.class)
        .hasMessageContaining("cert and key must be specified together, got only cert");
    assertThatThrownBy(() -> TestProfiles.plan(yaml + ROWS))
        .isInstanceOf(ProfileException.class)
        .hasMessageContaining("cert and key must be specified together, got only cert");
  }

  @Test
  void hasNoKeyForAPassword() {
    assertThatThrownBy(() -> access("access: { user: bench, password: secret }"))
        .isInstanceOf(ProfileException.class)
        .hasMessageContaining("unknown key 'password'")
        .hasMessageNotContaining("secret");
  }

  @Test
  void rejectsManagedSecurityForAnExistingCluster() throws Exception {
    assertThatThrownBy(() -> access("etcd: { tls: true, auth: true }"))
        .isInstanceOf(ProfileException.class)
        .hasMessageContaining("etcd.tls applies only to managed members")
        .hasMessageContaining("use -p etcd.tls=false")
        .hasMessageContaining("--cacert")
        .hasMessageContaining("etcd.auth applies only to managed members")
        .hasMessageContaining("--user and --password-file");
    // This profile works with both managed and existing clusters.
    String both = "etcd: { tls: true }\naccess: { cacert: ca.crt }";
    assertThat(access(both, "etcd.tls=false").tls().caCert()).isEqualTo(Path.of("ca.crt"));
    assertThatThrownBy(() -> access("access: { cacert: ca.crt }", "etcd.auth=true"))
        .hasMessageContaining("etcd.auth applies only to managed members");
  }
}
