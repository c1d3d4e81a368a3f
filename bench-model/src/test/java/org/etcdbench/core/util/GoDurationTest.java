package org.etcdbench.core.util;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GoDurationTest {
  /** The texts are the output of Go's {@code time.Duration}. */
  @ParameterizedTest
  @CsvSource({
    "0,0s",
    "999,999ns",
    "1000,1µs",
    "988296,988.296µs",
    "1000000,1ms",
    "1251933,1.251933ms",
    "1000000000,1s",
    "5000650083,5.000650083s",
    "60000000000,1m0s",
    "65500000000,1m5.5s",
    "3600000000000,1h0m0s",
    "3725000000001,1h2m5.000000001s"
  })
  void writesAndReadsDurationsAsGoDoes(long ns, String text) {
    assertThat(GoDuration.format(ns)).isEqualTo(text);
    assertThat(GoDuration.parseNs(text)).hasValue(ns);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "5", "s", ".s", "1.2.3s", "1d", "1s5", "1e3s", "8761h"})
  void findsNoDurationInMalformedTextOrBeyondAYear(String text) {
    assertThat(GoDuration.parseNs(text)).isEmpty();
  }
}
