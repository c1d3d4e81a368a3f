package org.etcdbench.core.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.etcdbench.core.scenario.Call;
import org.etcdbench.core.scenario.Mix;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Phase;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MixProfileTest {
  private static final String KUBERNETES =
      """
      nodes: [100, 1000]
      scenarios:
        - conns: 5
          mix-name: pods
          phases:
            - { name: steady, time: 30s }
            - { name: rollout, time: 30s, factor: { pods: 10 } }
          mix:
            - { operation: txn, rate: 0.1/node, keys: leases, key-space: 1/node, value-size: 870 }
            - { operation: txn, rate: 2, keys: pods, key-space: 30/node, value-size: 10KiB }
            - { operation: list, rate: 1, keys: pods, phase: rollout }
      """;

  private static List<Scenario> scenarios(String text) throws ProfileException {
    return TestProfiles.plan(text).scenarios();
  }

  @Test
  void aMapGivesTheSharesOfOperations() throws ProfileException {
    Scenario whole =
        scenarios("scenarios: [{ load: 10/100, mix: { put: 10, range: 70, txn: 20% } }]").get(0);

    assertThat(whole.operation()).isEqualTo(Operation.MIX);
    assertThat(whole.mixed().map(Mix::label)).contains("10% put, 70% range, 20% txn");
    assertThat(whole.parts())
        .extracting(Scenario::operation)
        .containsExactly(Operation.PUT, Operation.RANGE, Operation.TXN);
    assertThat(whole.writes()).isTrue();
    assertThat(whole.methods()).containsExactlyInAnyOrder("Put", "Range", "Txn");
  }

  @Test
  void ratesAndKeysGrowWithTheNodes() throws ProfileException {
    List<Scenario> sizes = scenarios(KUBERNETES);

    assertThat(sizes).hasSize(2);
    assertThat(sizes).extracting(one -> steady(one).fromPerSec()).containsExactly(12.0, 102.0);
    assertThat(sizes.get(1).parts().get(1).data().keySpace()).isEqualTo(30_000);
  }

  private static Phase steady(Scenario scenario) {
    return scenario.phases().get(0);
  }

  @Test
  void aPartOfARateMayBeFixed() throws ProfileException {
    String text = "scenarios: [{ nodes: 100, mix: [{ operation: put, rate: 5 + 0.1/node }] }]";

    assertThat(scenarios(text).get(0).load().label()).isEqualTo("1@15/s");
  }

  @Test
  void aPhaseScalesCallsAndAddsItsOwn() throws ProfileException {
    Scenario small = scenarios(KUBERNETES).get(0);

    // the phase's factor for pods also applies to the lists, because they read pods
    assertThat(small.phases().get(1).fromPerSec()).isEqualTo(10 + 20 + 10);
    assertThat(small.phases().get(1).named()).contains("rollout");
    assertThat(small.parts().get(2).phases())
        .extracting(Phase::fromPerSec)
        .containsExactly(new Double[] {0.0, 10.0});
  }

  @Test
  void callsOnTheSameKeysShareSizes() throws ProfileException {
    Scenario lists = scenarios(KUBERNETES).get(0).parts().get(2);

    assertThat(lists.data().valueSizeBytes()).isEqualTo(10 * 1024);
    assertThat(ScenarioKey.KEY_SET.of(lists)).contains("pods");
  }

  @Test
  void eachKeySetOfAMixIsPrefilled() throws ProfileException {
    Mix mix = scenarios(KUBERNETES).get(0).mixed().orElseThrow();

    assertThat(mix.prefilled()).extracting(Call::keys).containsExactly("leases", "pods");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "mix: { range: 70, put: 20 }|mix: the shares must add up to 100 percent, got: 90",
        "mix: { range: 70, putt: 30 }|unknown key 'putt'",
        "mix: { range: 0, put: 100 }|mix.range must be > 0 and <= 100 percent, got: 0",
        "mix: [{ operation: put, share: 50 }, { operation: txn, rate: 5 }]|either every call must have a share, or every call must have a rate",
        "mix: [{ share: 100 }]|each call needs an operation",
        "mix: [{ operation: put, share: 50 }, { operation: put, share: 50 }]|the mix has 'put' twice",
        "mix: [{ operation: put, rate: 5 }], rate: 10|rate cannot be set when the mix calls have rates",
        "mix: [{ operation: put, rate: 5 }], phases: [{ time: 5s, rate: 3 }]|a phase cannot set a rate",
        "mix: { put: 100 }, operation: put|operation and mix are mutually exclusive",
        "mix: [{ operation: put, share: 50, keys: a, value-size: 1 }, { operation: txn, share: 50, keys: a, value-size: 2 }]|calls that use the same keys (a) must have the same",
        "mix: [{ operation: list, share: 100, limit: 500, value-size: 1MiB }]|would be larger than",
        "mix: [{ operation: put, share: 100, phase: x }]|mix.phase: the load has no phase 'x'",
        "mix: { delete: 100 }|'delete' needs an equal number of 'put' calls on the same keys",
        "nodes: 0, mix: { put: 100 }|nodes must be 1..1000000, got: 0"
      })
  void rejectsInvalidMixes(String scenario, String problem) {
    assertThatThrownBy(() -> scenarios("scenarios: [{ " + scenario + " }]"))
        .isInstanceOf(ProfileException.class)
        .hasMessageContaining(problem);
  }

  @Test
  void anOperationInAnEntryHidesTheMixOfTheTopLevel() throws ProfileException {
    assertThat(scenarios("mix: { put: 100 }\nscenarios: [{ operation: range }, {}]"))
        .extracting(Scenario::operation)
        .containsExactly(Operation.RANGE, Operation.MIX);
  }
}
