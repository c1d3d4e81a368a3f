package org.etcdbench.core.disturb;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScriptTest {
  private static void check(int members, String... events) {
    Script.parse(List.of(events)).check(members, false);
  }

  @Test
  void takesAClusterThatGrowsAndOneWhoseMembersComeBack() {
    assertThatCode(
            () -> {
              check(3, "add-member@20s", "promote@caught-up", "add-member", "promote@caught-up");
              check(3, "replace-m1@20s", "promote-m4@caught-up");
              check(3, "kill-leader@20s", "restart", "kill-leader", "restart", "pause-m2");
              check(3, "cut-off-m1+m2@20s", "reconnect", "cut-off-leader", "reconnect");
              check(5, "kill-leader@20s", "kill-follower", "restart", "stop-follower");
            })
        .doesNotThrowAnyException();
  }

  @Test
  void refusesToCostTheQuorumUnlessThatIsWanted() {
    Script script = Script.parse(List.of("kill-leader@20s", "kill-leader@40s"));

    assertThatThrownBy(() -> script.check(3, false))
        .hasMessageContaining("kill-leader@40s would leave 1 of 3 voters")
        .hasMessageContaining("--allow-quorum-loss");
    assertThatCode(() -> script.check(3, true)).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @CsvSource({
    "kill-m7@20s, no member is called m7",
    "promote@20s, there is no learner",
    "promote@caught-up, nobody has joined",
    "resume@20s, is not paused"
  })
  void refusesWhatCannotBe(String event, String why) {
    assertThatThrownBy(() -> check(3, event)).hasMessageContaining(why);
  }

  @Test
  void refusesTimesThatGoBack() {
    assertThatThrownBy(() -> Script.parse(List.of("compact@2m", "compact@1m")))
        .hasMessageContaining("compact@1m comes before");
  }
}
