package org.etcdbench.core.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.etcdbench.core.plan.Plan;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MemberSettingsTest {
  private static final String PUT = "scenarios: [{ operation: put }]\n";

  @Test
  void anOverrideChangesOneVariableAndKeepsTheOthers() throws ProfileException {
    Plan plan =
        TestProfiles.plan(
            PUT + "etcd: { env: { GOGC: [50, off], GOMEMLIMIT: 1GiB } }",
            "etcd.env.GOGC=off",
            "etcd.env.GRPC_GO_LOG_SEVERITY_LEVEL=info");

    assertThat(plan.etcdEnv())
        .isEqualTo(
            Map.of("GOGC", "off", "GOMEMLIMIT", "1GiB", "GRPC_GO_LOG_SEVERITY_LEVEL", "info"));
    assertThat(plan.with(plan.scenarios()).etcdEnv()).isEqualTo(plan.etcdEnv());
  }

  @Test
  void sideBySideRefusesACpuShare() {
    assertThatThrownBy(() -> TestProfiles.plan(PUT + "pairing: side-by-side", "member-cpus=0.5"))
        .isInstanceOf(ProfileException.class)
        .hasMessageContaining("member-cpus");
  }

  @Test
  void flagsFollowTheArgumentsSoThatTheyTakePrecedence() throws ProfileException {
    Plan plan =
        TestProfiles.plan(
            PUT + "etcd: { flags: { snapshot-count: 5 }, args: [--snapshot-count=7] }",
            "etcd.flags.unsafe_no_fsync=true");

    assertThat(plan.etcdArgs())
        .containsExactly("--snapshot-count=7", "--snapshot-count=5", "--unsafe-no-fsync=true");
  }

  @ParameterizedTest
  @CsvSource({
    "etcd.env=GOGC=5, -p etcd.env.NAME=VALUE",
    "etcd.env.A.B=5, etcd.env.A.B: the key must be a variable name"
  })
  void explainsAMistakenOverride(String override, String message) {
    assertThatThrownBy(() -> TestProfiles.plan(PUT, override)).hasMessageContaining(message);
  }

  @Test
  void aBackslashEscapesACommaOnlyInFlagsAndVariables() {
    assertThat(ProfileOverride.parse("etcd.env.GODEBUG=a=1\\,b=2,c=3").values())
        .containsExactly("a=1,b=2", "c=3");
    assertThat(ProfileOverride.parse("etcd.args=--a=\\,--b").values())
        .containsExactly("--a=\\", "--b");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          env: [GOGC=50]                | etcd.env must be a map
          env: { GO-GC: 5 }             | etcd.env.GO-GC: the key must be a variable name
          env: { GOGC: }                | etcd.env.GOGC needs a value
          env: { GOGC: "" }             | etcd.env.GOGC must be one line of text
          env: { GOGC: [] }             | etcd.env.GOGC must have at least one value
          env: { GOGC: [5, 5] }         | etcd.env.GOGC lists a value twice
          env: { GOGC: [5, 6] }         | etcd.env.GOGC must have one value here
          flags: { --max-wals: 5 }      | a flag name without leading dashes
          flags: { max-wals: [10,000] } | for one number, write 10000
          """)
  void explainsAMistake(String etcd, String message) {
    assertThatThrownBy(() -> TestProfiles.plan(PUT + "etcd: { " + etcd + " }"))
        .isInstanceOf(ProfileException.class)
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "env: { API_TOKEN: hunter2 }",
        "env: { SECRET_KEY: hunter2 }",
        "env: { HTTPS_PROXY: 'http://me:hunter2@proxy' }",
        "flags: { discovery-password: hunter2 }"
      })
  void refusesASecretWithoutRepeatingIt(String etcd) {
    assertThatThrownBy(() -> TestProfiles.plan(PUT + "etcd: { " + etcd + " }"))
        .hasMessageContaining("looks like a secret")
        .hasMessageNotContaining("hunter2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"etcd.env.GOGC=50", "etcd.flags.max-wals=1"})
  void anExistingClusterTakesNoSettings(String override) {
    assertThatThrownBy(
            () -> Profiles.access("p.yaml", PUT, List.of(ProfileOverride.parse(override))))
        .hasMessageContaining("applies only to managed members");
  }
}
