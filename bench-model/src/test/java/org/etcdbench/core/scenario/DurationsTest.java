package org.etcdbench.core.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DurationsTest {

  @ParameterizedTest
  @CsvSource({
    "0ms, PT0S",
    "1ms, PT0.001S",
    "1500ms, PT1.5S",
    "2s, PT2S",
    "90s, PT1M30S",
    "5m, PT5M",
    "90m, PT1H30M",
    "1h, PT1H",
    "999999999h, PT999999999H"
  })
  void readsBackWhatItWrites(String text, Duration duration) {
    assertThat(Durations.parse(text)).isEqualTo(duration);
    assertThat(Durations.format(duration)).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource({"1000ms, 1s", "60s, 1m", "120m, 2h", "0h, 0ms", "007s, 7s"})
  void writesTheLargestUnitThatStaysWhole(String text, String written) {
    assertThat(Durations.format(Durations.parse(text))).isEqualTo(written);
  }

  @ParameterizedTest
  @CsvSource({
    "10 s, 10s",
    "1m30s, 90s",
    "1h 30m, 90m",
    "1s500ms, 1500ms",
    "2.5s, 2500ms",
    "0.5m, 30s",
    ".25s, 250ms",
    "1.5h, 90m",
    "1m2.5s, 62500ms",
    "' 2s ', 2s"
  })
  void readsThemAsTheyAreTyped(String text, String same) {
    assertThat(Durations.parse(text)).isEqualTo(Durations.parse(same));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "5", "s", "1.s", ".s", "2,5s", "-1s", "1S", "1d", "1us", "1s2m", "1s1s"})
  void refusesAnyOtherForm(String text) {
    assertThatThrownBy(() -> Durations.parse(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage(
            "a duration must be a number and a unit (ms, s, m, h) like 500ms or 2s, got: '"
                + text
                + "'");
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.5ms", "1.0005s", "1.0000001ms", "1000000000h"})
  void refusesFractionsOfAMillisecondAndNumbersThatWouldOverflow(String text) {
    assertThatThrownBy(() -> Durations.parse(text)).isInstanceOf(IllegalArgumentException.class);
  }
}
