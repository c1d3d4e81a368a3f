package org.etcdbench.core.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PeerDelayTest {
  private static PeerDelay delay(String roundTrip, String jitter) {
    return new PeerDelay(PeerDelay.parseTime(roundTrip), PeerDelay.parseTime(jitter));
  }

  @ParameterizedTest
  @CsvSource({
    "1ms,1ms",
    "0.5ms,0.5ms",
    "250us,0.25ms",
    "1.5s,1500ms",
    "0ms,0ms",
    "0.001us,0.000001ms"
  })
  void readsTimesShorterThanAMillisecond(String text, String written) {
    Duration time = PeerDelay.parseTime(text);

    assertThat(PeerDelay.formatTime(time)).isEqualTo(written);
  }

  @ParameterizedTest
  @ValueSource(strings = {"1", "ms", "-1ms", "1m", "1 ms", "1,5ms", "1e3ms", "0.0001ms", ""})
  void rejectsInvalidTimes(String text) {
    assertThatThrownBy(() -> PeerDelay.parseTime(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("like 1ms or 0.5ms, got: '" + text + "'");
  }

  @Test
  void rejectsJitterWithoutDelay() {
    assertThatThrownBy(() -> delay("0ms", "1ms")).hasMessage("peer-jitter needs a peer-delay");
    assertThat(PeerDelay.NONE.none()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "100ms, 0ms, --snapshot-count=9",
    "70ms, 10ms, --snapshot-count=9",
    "200ms, 0ms, --election-timeout=2000",
    "200ms, 0ms, -election-timeout=2000",
    "900ms, 0ms, --election-timeout=soon",
  })
  void fitsTheElectionTimeout(String roundTrip, String jitter, String arg) {
    assertThat(delay(roundTrip, jitter).tooLongFor(List.of(arg))).isEmpty();
  }

  @Test
  void namesBothNumbersWhereItIsTooLong() {
    assertThat(delay("101ms", "0ms").tooLongFor(List.of()))
        .hasValue(
            "peer-delay must be <= 100ms (one tenth of the election timeout of 1000ms) to keep the leader stable, got: 101ms; to allow more, raise --election-timeout in etcd.args");
    assertThat(delay("71ms", "10ms").tooLongFor(List.of()).orElse(""))
        .startsWith("peer-delay + 3 x peer-jitter must be <= 100ms (one tenth")
        .contains("got: 101ms");
    assertThat(
            delay("60ms", "0ms")
                .tooLongFor(List.of("--election-timeout=5000", "--election-timeout", "500"))
                .orElse(""))
        .contains("<= 50ms", "timeout of 500ms");
  }

  @Test
  void formatsItsLabel() {
    assertThat(delay("1ms", "0ms").label()).isEqualTo("1ms");
    assertThat(delay("1ms", "200us").label()).isEqualTo("1ms + up to 0.2ms");
  }
}
