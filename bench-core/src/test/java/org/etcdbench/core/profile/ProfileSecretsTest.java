package org.etcdbench.core.profile;

import static org.assertj.core.api.Assertions.assertThat;

import org.etcdbench.core.plan.Plan;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the profile in a result has no secrets, and describes the same tests. */
class ProfileSecretsTest {
  private static final String TESTS = "scenarios: [{operation: range}]\n";

  private static Plan plan(String text) {
    return TestProfiles.plan(text);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "description: \"pass: 2, after the upgrade\"",
        "description: |\n  token=a\n  # secret: b",
        "existing-keys: {key: /app/token=abc}",
        "existing-keys: {key: \"password=abc/user:17:name\"}",
        "x-phase: {time: 10s, factor: {secret: 10}}",
        "access: {user: root, password-file: pass=1}",
        "etcd: {args: [--auth-token, simple], env: {APP_CREDENTIALS: /run/a.json}}"
      })
  void textThatOnlyResemblesASecretIsStoredAsItIs(String setting) {
    String text = setting + "\n" + TESTS;

    assertThat(plan(text).source().text()).isEqualTo(text);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "# the password: hunter2",
        "runs: 2 # ETCDCTL_USER=root:hunter2",
        "description: \"\uD83D\uDE00 password: hunter2\" # \uD83D\uDE00",
        "description: 'with --user root:hunter2'",
        "description: > # token=hunter2\n  a",
        "description: |\n  a\n  password=hunter2\n\nruns: 2",
        "x-password: &pw hunter2\ndescription: *pw",
        "x-a:\r\n  token:\r\n    hunter2\r\n  b: c",
        "observe: {metrics-urls: [\"http://a:2381/metrics?token=hunter2\"]}",
        "etcd: {args: [--discovery-password=hunter2, --debug]}",
        "etcd:\n  args:\n    - --discovery-password\n    - hunter2"
      })
  void aSecretIsHiddenAndTheProfileStaysValid(String setting) {
    Plan plan = plan(setting + "\n" + TESTS);
    String stored = plan.source().text();

    assertThat(stored).doesNotContain("hunter2").contains("***");
    assertThat(plan(stored).scenarios()).isEqualTo(plan.scenarios());
    assertThat(plan(stored).source().text()).isEqualTo(stored);
  }
}
