package org.etcdbench.core.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.ApiServers;
import org.etcdbench.core.scenario.Call;
import org.etcdbench.core.scenario.Mix;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.SteadyLoads;
import org.etcdbench.core.scenario.Watching;
import org.etcdbench.core.text.BuiltInProfiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApiServersProfileTest {
  private static Scenario kubernetes(String... overrides) throws ProfileException {
    return Profiles.parse(
            "kubernetes",
            BuiltInProfiles.text("kubernetes").orElseThrow(),
            Stream.of(overrides).map(ProfileOverride::parse).toList(),
            MemberNames.ours())
        .scenarios()
        .get(0);
  }

  @Test
  void eachApiServerWatchesWithPreviousValuesUnlessTheProfileSaysOtherwise()
      throws ProfileException {
    ApiServers five = new ApiServers(5, 100, "compaction");

    assertThat(kubernetes("api-servers=5").watching())
        .isEqualTo(new Watching(5, true, "restart", null, five));
    assertThat(kubernetes("api-servers=5", "watchers=1", "prev-kv=false").watching())
        .isEqualTo(new Watching(1, false, "restart", null, five));
  }

  @Test
  void aDisturbanceUsesTheFirstPhaseWithoutTimedWatchers() throws ProfileException {
    Scenario steady = SteadyLoads.firstPhase(kubernetes());

    assertThat(((OpenLoad) steady.load()).rate()).isEqualTo(new Rate.Constant(22.53));
    assertThat(steady.watchers()).isZero();
    assertThat(SteadyLoads.firstPhase(steady)).isEqualTo(steady);
  }

  @Test
  void aCapacitySearchUsesTheRollout() throws ProfileException {
    Mix mix = SteadyLoads.heaviestPhase(kubernetes()).mixed().orElseThrow();

    assertThat(mix.label()).endsWith("in rollout");
    assertThat(mix.calls().stream().mapToDouble(Call::weight).sum())
        .isCloseTo(87.33, within(0.001));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "api-servers: 0, mix: [{ operation: txn, keys: a, rate: 1 }] | api-servers must be 1..20",
        "api-servers: 1, operation: put | name their resource",
        "api-servers: 1, operation: range | an operation that updates keys",
        "mix: [{ operation: create-leased, keys: a, rate: 1 }] | requires api-servers",
        "operation: put, housekeeping: a, phases: [{ name: a, time: 1s, rate: 1 }] | housekeeping requires api-servers",
        "api-servers: 1, housekeeping: b, mix: [{ operation: txn, keys: a, rate: 1 }] | no phase 'b'"
      })
  void namesWhatIsMissing(String entry, String message) {
    assertThatThrownBy(
            () ->
                Profiles.parse(
                    "a.yaml", "scenarios: [{ " + entry + " }]", List.of(), MemberNames.ours()))
        .isInstanceOf(ProfileException.class)
        .hasMessageContaining(message);
  }
}
