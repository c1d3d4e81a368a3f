package org.etcdbench.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.etcdbench.cluster.ListedMember;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.core.time.Time;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReachableTargetsTest {
  private static final String LEADER = "m1";
  private static final String FOLLOWER = "m2";
  private static final String LEARNER = "m4";
  private static final List<String> VOTERS = List.of(LEADER, FOLLOWER, "m3");

  private static String url(String member) {
    return "https://" + member + ".example.org:2379";
  }

  private static ReachableTargets through(String... members) {
    return through(VOTERS, ReachableTargetsTest::url, members);
  }

  private static ReachableTargets through(
      List<String> all, UnaryOperator<String> advertised, String... members) {
    return new ReachableTargets(
        new ExistingMembers(
            Stream.of(members).map(name -> URI.create(url(name))).toList(),
            Access.OPEN,
            Safety.DEFAULT,
            all.stream()
                .map(
                    name ->
                        new ListedMember(
                            name, name, List.of(advertised.apply(name)), name.equals(LEARNER)))
                .toList(),
            List.of(members),
            Stream.of(members).map(ReachableTargetsTest::status).toList(),
            new PlanningMetrics(Access.OPEN, Time.SYSTEM),
            Time.SYSTEM));
  }

  private static MemberStatus status(String name) {
    return ResultParts.member(url(name), url(name), name)
        .with(MemberStatus::leader, name.equals(LEADER))
        .with(MemberStatus::learner, name.equals(LEARNER))
        .build();
  }

  private static Plan plan(String target) {
    return TestProfiles.plan("members: 4\nscenarios: [{ operation: put, target: " + target + " }]");
  }

  @ParameterizedTest
  @CsvSource({"quick, m2, followers", "open-load, m2, followers", "zones, m1, leader"})
  void sendsEveryTestOfABuiltInProfileToTheRoleThatHasAnEndpoint(
      String name, String member, String role) {
    ReachableTargets targets = through(member);

    Plan plan = targets.adapt(TestProfiles.builtIn(name)).plan(MemberNames.ours());

    assertThat(plan.scenarios()).extracting(test -> test.target().label()).containsOnly(role);
    assertThatCode(() -> targets.require(plan, Optional.empty())).doesNotThrowAnyException();
    assertThat(targets.warning(TestProfiles.builtIn(name)).orElseThrow())
        .startsWith(
            "All tests use target " + role + ", because the endpoints include only " + member);
  }

  @Test
  void leavesAProfileAloneThatCanRunOrThatTheUserChose() {
    RunProfile quick = TestProfiles.builtIn("quick");
    RunProfile stated = TestProfiles.builtIn("quick", "target=leader");
    RunProfile own = TestProfiles.of(quick.text() + "\n# mine");

    assertThat(through(LEADER).adapt(quick)).isEqualTo(quick);
    assertThat(through(LEADER).warning(quick)).isEmpty();
    assertThat(through(FOLLOWER).adapt(stated)).isEqualTo(stated);
    assertThat(through(FOLLOWER).adapt(own)).isEqualTo(own);
  }

  @Test
  void refusesAnUnreachableTargetWithTheEndpointsToAdd() {
    assertThatThrownBy(() -> through(FOLLOWER).require(plan("leader"), Optional.empty()))
        .isInstanceOf(RunRefusedException.class)
        .hasMessage(
            "no endpoint serves target leader, because the endpoints include only m2 (a follower); set -p target=all to use these endpoints, or list every member: --endpoints "
                + String.join(",", url("m2"), url("m1"), url("m3")));
    assertThatThrownBy(() -> through(LEADER).require(plan("followers"), Optional.empty()))
        .hasMessageContaining("m1 (the leader); set -p target=all");
  }

  @Test
  void doesNotSuggestUrlsThatAllMembersAdvertise() {
    ReachableTargets targets = through(VOTERS, name -> "https://localhost:2379", FOLLOWER);

    assertThatThrownBy(() -> targets.require(plan("leader"), Optional.empty()))
        .hasMessageEndingWith("list the client URL of every member in --endpoints");
  }

  @Test
  void refusesWritesThatOnlyALearnerCouldReceive() {
    ReachableTargets targets =
        through(List.of(LEADER, LEARNER), ReachableTargetsTest::url, LEARNER);

    assertThatThrownBy(() -> targets.require(plan("all"), Optional.empty()))
        .hasMessageContaining("only m4 (a learner); list every member");
    assertThatThrownBy(() -> targets.require(plan(LEARNER), Optional.empty()))
        .isInstanceOf(RunRefusedException.class)
        .hasMessageStartingWith("target m4 is a learner");
  }

  @Test
  void acceptsAnElectionIfEveryMemberHasAnEndpoint() {
    ReachableTargets targets = through(List.of("m2", "m3"), ReachableTargetsTest::url, "m2", "m3");

    assertThatCode(() -> targets.require(plan("leader"), Optional.empty()))
        .doesNotThrowAnyException();
  }

  private static Plan serverPerMember(ReachableTargets targets) {
    int size = targets.cluster().size();
    return GentleLoad.plan(
        TestProfiles.builtIn("kubernetes", "api-servers=members")
            .without(Settings.MEMBERS)
            .with(Settings.MEMBERS, size),
        size,
        targets.cluster().memberNames());
  }

  @Test
  void refusesAnApiServerPerMemberIfAVoterHasNoEndpoint() {
    ReachableTargets targets = through(LEADER, FOLLOWER);

    assertThatThrownBy(() -> targets.require(serverPerMember(targets), Optional.empty()))
        .isInstanceOf(RunRefusedException.class)
        .hasMessageContaining(url("m3"));
  }

  @Test
  void givesOnlyVotersAnApiServerAndAConnection() {
    ReachableTargets targets =
        through(
            List.of(LEADER, FOLLOWER, "m3", LEARNER),
            ReachableTargetsTest::url,
            VOTERS.toArray(String[]::new));

    Plan plan = serverPerMember(targets);

    assertThat(plan.scenarios().get(0).apiServers().orElseThrow().count()).isEqualTo(3);
    assertThat(plan.scenarios().get(0).load().conns()).isEqualTo(3);
    assertThatCode(() -> targets.require(plan, Optional.empty())).doesNotThrowAnyException();
  }
}
