package org.etcdbench.core.observe.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LatencyLimitTest {

  @ParameterizedTest
  @CsvSource({
    "p99>100ms, 99, 100, p99>100ms",
    "p50 > 2s, 50, 2000, p50>2s",
    "' max>1000ms ', 100, 1000, max>1s",
    "p5>1m, 5, 60000, p5>1m"
  })
  void readsWhatItWrites(String text, int percentile, long limitMs, String written) {
    LatencyLimit limit = LatencyLimit.parse(text);

    assertThat(limit).isEqualTo(new LatencyLimit(percentile, Duration.ofMillis(limitMs)));
    assertThat(limit).hasToString(written);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "p99", "p99<100ms", "100ms", "p100>1s", "p99.9>1s", "mean>1s"})
  void saysWhatALimitLooksLike(String text) {
    assertThatThrownBy(() -> LatencyLimit.parse(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage(
            "a latency limit must be p1..p99 or max, followed by '>' and a duration, like p99>100ms, got: '"
                + text
                + "'");
  }

  @Test
  void refusesWhatNothingCouldExceedOrEverythingWould() {
    assertThatThrownBy(() -> LatencyLimit.parse("p99>0ms"))
        .hasMessage("a latency limit must be 1ms..1m, got: 0ms");
    assertThatThrownBy(() -> LatencyLimit.parse("p99>61s"))
        .hasMessage("a latency limit must be 1ms..1m, got: 61s");
    assertThatThrownBy(() -> LatencyLimit.parse("p0>1s")).hasMessageContaining("percentile");
  }
}
