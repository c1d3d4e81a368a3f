package org.etcdbench.core.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CpuShareTest {

  @ParameterizedTest
  @ValueSource(strings = {"equal", "shared", "0.5", "2"})
  void readsWhatItWrites(String text) {
    assertThat(CpuShare.parse(text).label()).isEqualTo(text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "even", "0,5", "50%", "1e1", "NaN"})
  void saysWhatAShareMayBe(String text) {
    assertThatThrownBy(() -> CpuShare.parse(text))
        .hasMessage(
            "member-cpus must be equal, shared or a number of CPUs like 0.5 or 500m, got: '"
                + text
                + "'");
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "0.04", "-1"})
  void refusesAShareThatIsTooSmallForHeartbeats(String text) {
    assertThatThrownBy(() -> CpuShare.parse(text)).hasMessageContaining("must be >= 0.05");
  }

  @Test
  void readsDelaysBelowAMillisecond() {
    assertThat(PeerDelay.parseTime("0.5ms")).isEqualTo(Duration.ofNanos(500_000));
    assertThat(PeerDelay.parseTime("500us")).isEqualTo(Duration.ofNanos(500_000));
    assertThat(PeerDelay.formatTime(Duration.ofNanos(500_000))).isEqualTo("0.5ms");
    assertThat(PeerDelay.formatTime(Duration.ofSeconds(2))).isEqualTo("2000ms");
    assertThatThrownBy(() -> PeerDelay.parseTime("1"))
        .hasMessage("a delay must be a number and a unit (us, ms, s) like 1ms or 0.5ms, got: '1'");
  }

  @Test
  void refusesJitterOfNothing() {
    assertThatThrownBy(() -> new PeerDelay(Duration.ZERO, Duration.ofMillis(1)))
        .hasMessage("peer-jitter needs a peer-delay");
  }
}
