package org.etcdbench.core.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.etcdbench.core.profile.TestProfiles.plan;

import java.time.Duration;
import java.util.List;
import org.etcdbench.core.plan.FreshMembers;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.plan.Plans;
import org.etcdbench.core.plan.StopRules;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.scenario.Target;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProfilesTest {
  private static final Iterations ONCE_2S =
      new Iterations(1, new IterationLength.Time(Duration.ofSeconds(2)));
  private static final Iterations THRICE_5S =
      new Iterations(3, new IterationLength.Time(Duration.ofSeconds(5)));

  @Test
  void fillsInEveryDefault() throws ProfileException {
    String text = "scenarios: [{operation: [put, range]}]";

    assertThat(plan(text))
        .isEqualTo(
            Plans.builder(
                    5,
                    List.of(
                        new ScenarioBuilder()
                            .members(3)
                            .data(Scenarios.data(8, 256, 10_000, KeyOrder.SEQUENTIAL, 1))
                            .warmup(ONCE_2S)
                            .measurement(THRICE_5S)
                            .timeout(Duration.ofSeconds(10))
                            .build(),
                        new ScenarioBuilder()
                            .members(3)
                            .operation(Operation.RANGE)
                            .consistency(Consistency.LINEARIZABLE)
                            .target(Target.ALL)
                            .data(Scenarios.data(8, 256, 10_000, KeyOrder.UNIFORM, 1))
                            .warmup(ONCE_2S)
                            .measurement(THRICE_5S)
                            .timeout(Duration.ofSeconds(10))
                            .build()))
                .with(Plan::source, ResultParts.profile("p", text, List.of()))
                .with(Plan::maxErrorPct, 0.1)
                .with(Plan::generatorWarmup, Duration.ofSeconds(5))
                .with(Plan::iterationLimit, Duration.ofMinutes(10))
                .with(Plan::stopRules, StopRules.DEFAULT)
                .build());
  }

  @Test
  void readsEveryKey() throws ProfileException {
    String text =
        """
        name: my_Name-1
        description: "two words: and a colon"
        runs: 7
        members: 5
        seed: -42
        etcd: { version: 3.10, args: ["--snapshot-count=100000", --quota-backend-bytes=1] }
        max-error-pct: 2.5
        generator-warmup: 0s
        iteration-limit: 1h
        stop-if: [p99>50ms, max > 2s]
        warmup: { iterations: 0, requests: 50 }
        measurement: { iterations: 2, time: 1500ms }
        timeout: 250ms
        key-size: 16
        value-size: 0
        key-space: 5
        key-order: uniform
        idle-conns: true
        operation: range
        consistency: serializable
        target: m5
        conns: 10
        clients: 2
        scenarios:
          - {}
        """;

    Plan plan = plan(text, "runs=8");

    assertThat(plan)
        .isEqualTo(
            Plans.builder(
                    8,
                    List.of(
                        new ScenarioBuilder()
                            .members(5)
                            .operation(Operation.RANGE)
                            .consistency(Consistency.SERIALIZABLE)
                            .target(new Target.Named("m5"))
                            .load(new ClosedLoad(10, 2))
                            .data(Scenarios.data(16, 0, 5, KeyOrder.UNIFORM, -42))
                            .warmup(new Iterations(0, new IterationLength.Requests(50, false)))
                            .measurement(
                                new Iterations(
                                    2, new IterationLength.Time(Duration.ofMillis(1500))))
                            .timeout(Duration.ofMillis(250))
                            .build()))
                .with(Plan::source, ResultParts.profile("my_Name-1", text, List.of("runs=8")))
                .with(Plan::etcdVersion, "3.10")
                .with(Plan::etcdArgs, List.of("--snapshot-count=100000", "--quota-backend-bytes=1"))
                .with(Plan::maxErrorPct, 2.5)
                .with(Plan::iterationLimit, Duration.ofHours(1))
                .with(Plan::stopRules, StopRules.parse(List.of("p99>50ms", "max>2s")))
                .build());
  }

  @Test
  void readsSharedMembersAndSteadyWarmup() throws ProfileException {
    String text = "scenarios: [{operation: put}]";

    Plan plan = plan("fresh-members: repetition\ngenerator-warmup: steady\n" + text);

    assertThat(plan.freshMembers()).isEqualTo(FreshMembers.REPETITION);
    assertThat(plan.warmUntilSteady()).isTrue();
    assertThat(plan.generatorWarmup()).isEqualTo(Duration.ofSeconds(20));
    assertThat(plan(text).freshMembers()).isEqualTo(FreshMembers.TEST);
    assertThat(plan(text, "fresh-members=repetition").freshMembers())
        .isEqualTo(FreshMembers.REPETITION);
    assertThat(plan(text).warmUntilSteady()).isFalse();
    assertThatThrownBy(() -> plan("fresh-members: run\n" + text))
        .hasMessage("dir/p.yaml:1:16: fresh-members must be test or repetition, got: 'run'");
  }

  @Test
  void refusesIterationsThatWouldAlwaysBeCutOff() {
    String text = "measurement: {time: 15m}\nscenarios: [{operation: put}]";

    assertThatThrownBy(() -> plan(text))
        .hasMessage(
            "dir/p.yaml: iteration-limit must be longer than the longest iteration, 15m, got: 10m");
  }

  @Test
  void letsAScenarioWinOverTheTopLevel() throws ProfileException {
    Scenario scenario =
        plan("""
            members: 3
            warmup: { iterations: 4, time: 7s }
            measurement: { iterations: 5, time: 1s }
            timeout: 1s
            key-size: 20
            value-size: 20
            key-space: 20
            key-order: uniform
            scenarios:
              - operation: put
                members: 7
                warmup: { iterations: 2 }
                measurement: { requests: 10_000 }
                timeout: 2s
                key-size: 30
                value-size: 30
                key-space: 30
                key-order: sequential
            """)
            .scenarios()
            .get(0);

    assertThat(scenario)
        .isEqualTo(
            new ScenarioBuilder()
                .members(7)
                .data(Scenarios.data(30, 30, 30, KeyOrder.SEQUENTIAL, 1))
                .warmup(new Iterations(2, new IterationLength.Time(Duration.ofSeconds(7))))
                .measurement(new Iterations(5, new IterationLength.Requests(10_000, false)))
                .timeout(Duration.ofSeconds(2))
                .build());
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "1_000, 1000", "2KiB, 2048", "2 KiB, 2048", "1MiB, 1048576", "'0', 0"})
  void readsSizes(String written, int bytes) throws ProfileException {
    Plan plan = plan("scenarios: [{operation: put, value-size: " + written + "}]");

    assertThat(plan.scenarios().get(0).data().valueSizeBytes()).isEqualTo(bytes);
  }

  @ParameterizedTest
  @ValueSource(strings = {"10ms", "1500ms", "2s", "90s", "5m", "1h"})
  void readsDurationsAsTheyAreWritten(String written) throws ProfileException {
    Plan plan = plan("scenarios: [{operation: put, timeout: " + written + "}]");

    assertThat(Durations.format(plan.scenarios().get(0).timeout())).isEqualTo(written);
  }

  @ParameterizedTest
  @CsvSource({
    "nightly.yaml, nightly",
    "a/b/nightly.yml, nightly",
    "nightly, nightly",
    "a.b/nightly, nightly"
  })
  void isNamedAfterItsFile(String file, String name) throws ProfileException {
    Plan plan =
        Profiles.parse(file, "scenarios: [{operation: put}]", List.of(), MemberNames.ours());

    assertThat(plan.source().name()).isEqualTo(name);
  }

  @Test
  void takesQuotedNumbersForNumbers() throws ProfileException {
    assertThat(plan("runs: '4'\nscenarios: [{operation: 'put'}]").runs()).isEqualTo(4);
  }
}
