package org.etcdbench.core.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.etcdbench.core.observe.probe.LatencyLimit;
import org.junit.jupiter.api.Test;

class StopRulesTest {

  @Test
  void stopsAtAChangeOfTheLeaderWhateverTheLimits() {
    assertThat(StopRules.parse(List.of("p99>50ms", "max>1s")))
        .isEqualTo(
            new StopRules(
                true, List.of(LatencyLimit.parse("p99>50ms"), LatencyLimit.parse("max>1s"))));
    assertThat(StopRules.parse(List.of("p99>100ms"))).isEqualTo(StopRules.DEFAULT);
  }

  @Test
  void canBeSwitchedOff() {
    assertThat(StopRules.parse(List.of("never"))).isEqualTo(StopRules.NEVER);
    assertThat(StopRules.NEVER.leaderChange()).isFalse();
  }

  @Test
  void explainsInvalidValues() {
    assertThatThrownBy(() -> StopRules.parse(List.of("soon")))
        .hasMessage(
            "stop-if: a latency limit must be p1..p99 or max, followed by '>' and a duration, like p99>100ms, got: 'soon'; use 'never' to disable it");
    assertThatThrownBy(() -> StopRules.parse(List.of("never", "p99>1s")))
        .hasMessage("stop-if: 'never' cannot be combined with other values, got: [never, p99>1s]");
    assertThatThrownBy(() -> StopRules.parse(List.of())).hasMessageContaining("at least one");
  }
}
