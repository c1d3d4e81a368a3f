package org.etcdbench.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.etcdbench.core.capacity.Effort;
import org.etcdbench.core.plan.EtcdSecurity;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.core.util.BuiltInProfiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** See also {@code EverySettingIT}, which tries each key with each kind of run. */
class UnusedSettingsTest {
  private static final Site LOCAL = new Site.Local(LocalEtcd.ANY, EtcdSecurity.NONE);
  private static final Experiment RUN = new Experiment.Run();
  private static final Experiment SEARCH = new Experiment.Capacity(Effort.QUICK, null, null);
  private static final Experiment EVENTS = new Experiment.Disturb(false, List.of());

  private static List<String> warnings(Experiment experiment, RunProfile profile) {
    return new UnusedSettings(
            profile, false, experiment, new Job("test", profile.plan(MemberNames.ours()), LOCAL))
        .warnings();
  }

  private static RunProfile builtIn(String name, String... overrides) {
    return TestProfiles.of(BuiltInProfiles.text(name).orElseThrow(), overrides);
  }

  static List<String> builtInProfiles() {
    return BuiltInProfiles.names();
  }

  @ParameterizedTest
  @MethodSource("builtInProfiles")
  void aBuiltInProfileGetsNoWarningInAnyKindOfRun(String name) {
    assertThat(List.of(RUN, SEARCH, EVENTS))
        .flatMap(kind -> warnings(kind, builtIn(name)))
        .isEmpty();
  }

  @ParameterizedTest
  @MethodSource("builtInProfiles")
  void aUsersCopyGetsNoWarningFromTheCommandThatItIsWrittenFor(String name) {
    RunProfile copy =
        TestProfiles.of(BuiltInProfiles.text(name).orElseThrow() + "\nx-mine: true\n");
    boolean disturbs = Set.of("scale-out", "failures", "observe").contains(name);

    assertThat(copy.isBuiltIn()).isFalse();
    assertThat(warnings(disturbs ? EVENTS : RUN, copy)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          writes     | ttl=10s                               | ttl=10s
          writes     | compact-keep=5                        | compact-keep=5
          writes     | max-in-flight=5                       | max-in-flight=5
          writes     | stm-keys=1,4                          | stm-keys=1,4
          writes     | size-runs.headline=9                  | size-runs.headline
          writes     | sync-delay=1ms,10ms                   | -p sync-delay=1ms --against sync-delay=10ms
          writes     | sync-delay=5ms,0ms                    | -p sync-delay=5ms --against sync-delay=0ms
          writes     | sync-delay=2ms,m1-m3=5ms              | sync-delay=2ms,
          writes     | distance=m2=1ms,m2=2ms                | --against distance=m2=2ms
          writes     | sync-delay=m4=1ms                     | sync-delay=m4=1ms,
          kubernetes | value-size=7KiB                       | value-size=7KiB
          kubernetes | key-order=zipfian                     | key-order=zipfian
          kubernetes | consistency=linearizable,serializable | consistency=serializable;
          """)
  void aValueThatNothingUsesIsNamedOnce(String profile, String override, String named) {
    assertThat(warnings(RUN, builtIn(profile, override)))
        .singleElement()
        .asString()
        .contains(named);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          writes     | operation=put,watch,delete,create,expiry rate=10
          writes     | compact-interval=none,1s compact-keep=5
          writes     | sync-delay=2ms,m3=5ms
          writes     | key-space=1MB value-size=1KiB..4KiB
          writes     | operation=range watchers=0 prev-kv=false
          writes     | member-cpus=shared peer-delay=0ms sync-delay=0ms
          kubernetes | conns=10 members=3,7 nodes=10,100
          """)
  void valuesThatATestUsesGetNoWarning(String profile, String overrides) {
    assertThat(warnings(RUN, builtIn(profile, overrides.split(" ")))).isEmpty();
  }

  @Test
  void aDelayOfAMemberThatAnEventAddsIsUsed() {
    assertThat(warnings(EVENTS, builtIn("scale-out", "sync-delay=m4-m5=10ms"))).isEmpty();
  }

  @Test
  void anEventScriptIsRepeatedByAnOverrideButNotByItsFile() {
    String text = "{ runs: 2, events: kill-leader, scenarios: [{ operation: put, rate: 5 }] }";

    assertThat(warnings(EVENTS, TestProfiles.of(text, "runs=3"))).isEmpty();
    assertThat(warnings(EVENTS, TestProfiles.of(text))).singleElement().asString().contains("runs");
  }

  @Test
  void anInvalidValueThatTheRunnerReplacesIsNamedAndNotRefused() {
    RunProfile profile = TestProfiles.of("{ members: 12, scenarios: [{ operation: put }] }");
    Job job = new Job("test", profile.with(Settings.MEMBERS, 3).plan(MemberNames.ours()), LOCAL);

    assertThat(new UnusedSettings(profile, false, RUN, job).warnings())
        .singleElement()
        .asString()
        .contains("members=12");
  }

  @Test
  void anImpliedOverrideGetsNoWarning() {
    assertThat(warnings(SEARCH, builtIn("writes").with(Settings.RUNS, 3))).isEmpty();
  }

  @Test
  void theKeysOfAReplacedOperationGetNoWarning() {
    String text = "scenarios: [{ operation: range, consistency: serializable }]";

    assertThat(warnings(RUN, TestProfiles.of(text, "operation=put"))).isEmpty();
  }

  @Test
  void aKeyThatACallCannotUseIsNamed() {
    String text = "scenarios: [{ mix: [{ operation: put, share: 100, limit: 7 }] }]";

    assertThat(warnings(RUN, TestProfiles.of(text))).singleElement().asString().contains("limit=7");
  }

  @Test
  void aWarningShowsNoValueOfAMap() {
    assertThat(warnings(RUN, builtIn("writes", "access.user=alice")))
        .singleElement()
        .asString()
        .contains("access.user")
        .doesNotContain("alice");
  }
}
