package org.etcdbench.core.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.ApiServers;
import org.etcdbench.core.scenario.Call;
import org.etcdbench.core.scenario.Mix;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.PerMemberServers;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.SteadyLoads;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.core.scenario.Watching;
import org.etcdbench.core.util.BuiltInProfiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApiServersProfileTest {
  private static Scenario kubernetes(String... overrides) throws ProfileException {
    return kubernetes(MemberNames.ours(), overrides).get(0);
  }

  private static List<Scenario> kubernetes(MemberNames names, String... overrides)
      throws ProfileException {
    return Profiles.parse(
            "kubernetes",
            BuiltInProfiles.text("kubernetes").orElseThrow(),
            Stream.of(overrides).map(ProfileOverride::parse).toList(),
            names)
        .scenarios();
  }

  private static int apiServers(Scenario test) {
    return test.apiServers().orElseThrow().count();
  }

  @Test
  void serversWatchersAndConnectionsFollowTheSizeWithAServerPerMember() throws ProfileException {
    assertThat(kubernetes(MemberNames.ours(), "api-servers=members", "members=1,3,5,7"))
        .extracting(
            Scenario::members,
            ApiServersProfileTest::apiServers,
            Scenario::watchers,
            test -> test.load().conns())
        .containsExactly(
            tuple(1, 1, 1, 12), tuple(3, 3, 3, 12), tuple(5, 5, 5, 15), tuple(7, 7, 7, 14));
  }

  @Test
  void aFixedNumberOfServersKeepsItsConnectionsAtEverySize() throws ProfileException {
    assertThat(kubernetes(MemberNames.ours(), "members=3,7"))
        .extracting(ApiServersProfileTest::apiServers, test -> test.load().conns())
        .containsOnly(tuple(3, 12));
  }

  @Test
  void threeMembersKeepTheirIdWithAServerPerMember() throws ProfileException {
    assertThat(kubernetes("api-servers=Members").id()).isEqualTo(kubernetes().id());
  }

  @Test
  void aLearnerGetsNoServer() throws ProfileException {
    MemberNames names = new MemberNames(List.of("a", "b", "c", "d"), 1);

    assertThat(kubernetes(names, "api-servers=members", "members=4"))
        .extracting(ApiServersProfileTest::apiServers)
        .containsExactly(3);
  }

  @Test
  void aServerPerMemberTargetsAllMembersByDefault() throws ProfileException {
    String profile =
        "scenarios: [{ api-servers: members, mix: [{ operation: txn, keys: a, rate: 1 }] }]";

    assertThat(Profiles.parse("a.yaml", profile, List.of(), MemberNames.ours()).scenarios())
        .extracting(Scenario::target, test -> test.load().conns())
        .containsExactly(tuple(Target.ALL, 3));
  }

  @Test
  void disturbancesAndSearchesKeepAServerPerMember() throws ProfileException {
    Scenario test = kubernetes("api-servers=members", "members=7");

    assertThat(List.of(SteadyLoads.firstPhase(test), SteadyLoads.heaviestPhase(test)))
        .extracting(
            PerMemberServers::in, ApiServersProfileTest::apiServers, one -> one.load().conns())
        .containsOnly(tuple(true, 7, 14));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "api-servers=member | a whole number or members",
        "api-servers=3,7 | api-servers",
        "api-servers=members target=leader | target must be all",
        "api-servers=members watchers=3 | remove watchers",
        "api-servers=members conns=12,24 | differ only in conns",
        "api-servers=members members=7 load=3/30 | at least 7",
        "api-servers=members members=7 max-in-flight=12 | max-in-flight must be >= conns"
      })
  void refusesOverridesThatGiveNoServerPerMember(String overrides, String message) {
    assertThatThrownBy(() -> kubernetes(overrides.split(" ", -1)))
        .isInstanceOf(ProfileException.class)
        .hasMessageContaining(message);
  }

  @Test
  void eachApiServerWatchesWithPreviousValuesUnlessTheProfileSaysOtherwise()
      throws ProfileException {
    ApiServers five = new ApiServers(5, 100, "compaction", null);

    assertThat(kubernetes("api-servers=5").watching())
        .isEqualTo(new Watching(5, true, "restart", null, five, null));
    assertThat(kubernetes("api-servers=5", "watchers=1", "prev-kv=false").watching())
        .isEqualTo(new Watching(1, false, "restart", null, five, null));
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
