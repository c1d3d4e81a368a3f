package org.etcdbench.core.run.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Set;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.FakeCluster;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.run.loopback.LoopbackCluster;
import org.etcdbench.core.run.scenario.GeneratorWarmup;
import org.etcdbench.core.scenario.Target;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PinningTest {
  private static final List<Endpoint> MEMBERS = new FakeCluster(3).endpoints();

  @ParameterizedTest
  @CsvSource({
    "all, 7, m1 m2 m3 m1 m2 m3 m1",
    "all, 2, m1 m2",
    "leader, 3, m2 m2 m2",
    "followers, 5, m1 m3 m1 m3 m1",
    "m3, 2, m3 m3",
    "m2, 1, m2"
  })
  void assignsConnectionsRoundRobinToTargetMembers(String target, int conns, String assigned)
      throws ClusterException {
    assertThat(Pinning.assign(Target.of(target), MEMBERS, "m2", conns, Set.of()))
        .extracting(Endpoint::member)
        .containsExactly(assigned.split(" ", -1));
  }

  @ParameterizedTest
  @CsvSource({"all, m1 m2", "followers, m1", "leader, m2", "m3, m3"})
  void targetsLearnersOnlyByName(String target, String assigned) throws ClusterException {
    assertThat(Pinning.assign(Target.of(target), MEMBERS, "m2", 9, Set.of("m3")))
        .extracting(Endpoint::member)
        .containsOnly(assigned.split(" ", -1));
  }

  @Test
  void listsTheMembersIfNoneMatches() {
    assertThatThrownBy(() -> Pinning.assign(Target.of("m4"), MEMBERS, "m2", 1, Set.of()))
        .isInstanceOf(ClusterException.class)
        .hasMessage(
            "target m4 matches none of the reachable members: m1, m2, m3; the leader is m2");
    assertThatThrownBy(() -> Pinning.assign(Target.LEADER, MEMBERS, "m9", 1, Set.of()))
        .hasMessage(
            "target leader matches none of the reachable members: m1, m2, m3; the leader is"
                + " m9");
    assertThatThrownBy(
            () -> Pinning.assign(Target.FOLLOWERS, MEMBERS.subList(0, 1), "m1", 1, Set.of()))
        .hasMessageStartingWith("target followers matches none of the reachable members");
  }

  @Test
  void describesHowManyEachMemberGot() throws ClusterException {
    assertThat(Pinning.describe(Pinning.assign(Target.ALL, MEMBERS, "m1", 7, Set.of())))
        .containsExactly("m1=3", "m2=2", "m3=2");
    assertThat(Pinning.describe(Pinning.assign(Target.FOLLOWERS, MEMBERS, "m1", 1, Set.of())))
        .containsExactly("m2=1");
  }

  @Test
  void findsAFollowerInTheWarmUpForASingleEndpoint() throws ClusterException {
    try (LoopbackCluster standIn = GeneratorWarmup.standIn(1, List.of(), false)) {
      String leader = standIn.leadership().leader();

      assertThat(leader).as("a failure must not name a real member").startsWith("stand-in");
      assertThat(Pinning.assign(Target.FOLLOWERS, standIn.endpoints(), leader, 1, Set.of()))
          .hasSize(1);
    }
  }
}
