package org.etcdbench.core.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DisturbEventTest {
  @ParameterizedTest
  @CsvSource({
    "add-member@30s, ADD, '', 30s",
    "promote@caught-up, PROMOTE, '', caught-up",
    "kill-leader@2m, KILL, leader, 2m",
    "Kill-Leader @ 2m, KILL, leader, 2m",
    "restart-m2@+10s, RESTART, m2, +10s",
    "remove-member@1m, REMOVE, '', 1m",
    "move-leader@1m30s, MOVE_LEADER, '', 90s",
    "Stall-Leader = 1500ms @ 20s, STALL, leader, 20s",
    "lagging-watch-m2=100_000, LAGGING_WATCH, m2, +20s",
    "pause, PAUSE, '', +20s"
  })
  void parsesActionTargetAndTime(String text, Action action, String who, String when) {
    DisturbEvent event = DisturbEvent.parse(text);

    assertThat(event.action()).isEqualTo(action);
    assertThat(event.who()).isEqualTo(who);
    assertThat(event.when().label()).isEqualTo(when);
    assertThat(DisturbEvent.parse(event.text())).isEqualTo(event);
  }

  @Test
  void namesTheVersionOfAnUpgrade() {
    assertThat(DisturbEvent.parse("upgrade=v3.5.16@1m"))
        .isEqualTo(
            new DisturbEvent(
                Action.UPGRADE, "", "3.5.16", new When.At(Duration.ofMinutes(1)), null, null));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "explode@1m",
        "kill-leader@noon",
        "upgrade@1m",
        "add-member-m7@1m",
        "stall",
        "stall=5",
        "stall=0s",
        "stall=11m",
        "lagging-watch",
        "lagging-watch=0",
        "lagging-watch=5s",
        "lagging-watch=1000001",
        "kill=5s",
        ""
      })
  void explainsTheSyntaxOfAnInvalidEvent(String text) {
    assertThatThrownBy(() -> DisturbEvent.parse(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("event '" + text + "'");
  }
}
