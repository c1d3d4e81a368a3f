package org.etcdbench.core.plan;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScriptTest {
  private static void check(int members, String... events) {
    Script.parse(List.of(events))
        .check(members, false, new Script.JoinRules(Integer.MAX_VALUE, true));
  }

  @Test
  void takesAClusterThatGrowsAndOneWhoseMembersComeBack() {
    assertThatCode(
            () -> {
              check(3, "add-member@20s", "promote@caught-up", "add-member", "promote@caught-up");
              check(3, "replace-m1@20s", "promote-m4@caught-up");
              check(3, "kill-leader@20s", "restart", "kill-leader", "restart", "pause-m2");
              check(3, "cut-off-m1+m2@20s", "reconnect", "cut-off-leader", "reconnect");
              check(
                  3, "stall-leader=5s", "stall=5s", "kill-leader", "lagging-watch=500", "compact");
              check(5, "kill-leader@20s", "kill-follower", "restart", "stop-follower");
            })
        .doesNotThrowAnyException();
  }

  @Test
  void refusesQuorumLossUnlessAllowed() {
    Script script = Script.parse(List.of("kill-leader@20s", "kill-leader@40s"));

    assertThatThrownBy(() -> script.check(3, false, new Script.JoinRules(Integer.MAX_VALUE, true)))
        .hasMessageContaining("kill-leader@40s would leave 1 of 3 voters")
        .hasMessageContaining("--allow-quorum-loss");
    assertThatCode(() -> script.check(3, true, new Script.JoinRules(Integer.MAX_VALUE, true)))
        .doesNotThrowAnyException();
  }

  @ParameterizedTest
  @CsvSource({
    "kill-m7@20s, there is no member named m7",
    "promote@20s, there is no learner",
    "promote@caught-up, caught-up requires a learner",
    "resume@20s, is not paused"
  })
  void refusesImpossibleEvents(String event, String why) {
    assertThatThrownBy(() -> check(3, event)).hasMessageContaining(why);
  }

  @Test
  void refusesTimesThatGoBack() {
    assertThatThrownBy(() -> Script.parse(List.of("compact@2m", "compact@1m")))
        .hasMessageContaining("compact@1m is scheduled earlier");
  }

  @ParameterizedTest
  @CsvSource({
    "kill-leader@1s resume, is not paused",
    "stop-m2@1s resume-m2, is not paused",
    "pause-m2@1s kill-m2 resume, is not paused",
    "add-member@1s add-member, 1 learner at a time",
    "add-member@1s replace-m1, 1 learner at a time",
    "pause-follower@1s add-member, while a voter is down",
    "cut-off-m1@1s add-member, while a voter is down"
  })
  void refusesWhatEtcdWouldRefuse(String events, String why) {
    Script script = Script.parse(List.of(events.split(" ")));

    assertThatThrownBy(() -> script.check(5, false, new Script.JoinRules(1, false)))
        .hasMessageContaining(why);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "pause-leader@1s resume add-member",
        "pause-leader@1s resume-m2",
        "kill-m2@1s replace-m2 promote add-member"
      })
  void acceptsChangesOnceTheClusterIsWhole(String events) {
    Script script = Script.parse(List.of(events.split(" ")));

    assertThatCode(() -> script.check(3, false, new Script.JoinRules(1, false)))
        .doesNotThrowAnyException();
  }
}
