package org.etcdbench.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.etcdbench.core.plan.DisturbEvent;
import org.etcdbench.core.plan.Script;
import org.etcdbench.core.scenario.EtcdArgs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DisturbPlannerTest {

  private static final DisturbEvent UPGRADE = DisturbEvent.parse("upgrade=3.6@1s");

  @ParameterizedTest
  @CsvSource({"3.4.23, 3.6.1, one minor version at a time", "3.5.16, 3.4.23, cannot be downgraded"})
  void refusesASkippedMinorVersionAndAMinorDowngrade(String from, String to, String why) {
    assertThatThrownBy(() -> DisturbPlanner.checkUpgrade(UPGRADE, from, to, false))
        .isInstanceOf(RunRefusedException.class)
        .hasMessageContaining(why);
  }

  @ParameterizedTest
  @CsvSource({
    "3.5.16, 3.6.1, true",
    "3.5.31, 3.6.1, true",
    "3.5.32, 3.6.0-rc.1, false",
    "3.6.10, 3.7.1, true",
    "3.6.11, 3.7.1, false",
    "3.6.5, 3.6.14, false",
    "3.4.23, 3.5.16, false",
    "3.5.21, 3.5.16, false"
  })
  void warnsOnlyAboutAnOldPatchReleaseBeforeAMinorUpgrade(String from, String to, boolean warns) {
    assertThat(DisturbPlanner.checkUpgrade(UPGRADE, from, to, false).isPresent()).isEqualTo(warns);
  }

  @ParameterizedTest
  @CsvSource({
    "3.4.37, false",
    "3.5.29, false",
    "3.5.30, true",
    "3.6.10, false",
    "3.6.11, true",
    "3.7.0, true"
  })
  void knowsWhichVersionsAddMembersWhileAVoterIsDown(String version, boolean adds) {
    assertThat(DisturbPlanner.Release.of(version).addsWhileVoterIsDown()).isEqualTo(adds);
  }

  @Test
  void refusesAuthenticationOnlyInAnUpgradeFromThreeFourToThreeFive() {
    assertThatThrownBy(() -> DisturbPlanner.checkUpgrade(UPGRADE, "3.4.23", "3.5.30", true))
        .isInstanceOf(RunRefusedException.class)
        .hasMessageContaining("from 3.4 with authentication");
    assertThat(DisturbPlanner.checkUpgrade(UPGRADE, "3.4.23", "3.4.45", true)).isEmpty();
    assertThat(DisturbPlanner.checkUpgrade(UPGRADE, "3.5.32", "3.6.14", true)).isEmpty();
  }

  @Test
  void takesTheJoinRulesFromTheMembersFlags() {
    assertThat(DisturbPlanner.joinRules(new EtcdArgs(List.of()), false))
        .isEqualTo(new Script.JoinRules(1, false));
    assertThat(
            DisturbPlanner.joinRules(
                new EtcdArgs(List.of("--max-learners=3", "--strict-reconfig-check=false")), false))
        .isEqualTo(new Script.JoinRules(3, true));
  }

  @ParameterizedTest
  @CsvSource({
    "kill-leader@1s, 3",
    "add-member@1s promote@caught-up add-member@+1s, 5",
    "replace-m1@1s, 3",
    "remove-m1@1s add-member@2s, 3",
    "add-member@1s promote@caught-up remove-m1@+1s, 4"
  })
  void plansCpusForTheMostMembersAtAnyTime(String events, int peak) {
    assertThat(DisturbPlanner.peakSize(Script.parse(List.of(events.split(" ", -1))), 3))
        .isEqualTo(peak);
  }
}
