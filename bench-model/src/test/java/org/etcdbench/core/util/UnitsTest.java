package org.etcdbench.core.util;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnitsTest {
  @ParameterizedTest
  @CsvSource({"100, 3, 100", "100, 0, 100", "99.9, 3, 99.9", "0.0004, 3, 0", "1.2345, 2, 1.23"})
  void trimmingRemovesOnlyZerosAfterThePoint(double value, int digits, String expected) {
    assertThat(Units.trimmed(value, digits)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"-0.04, 0.0", "0.04, 0.0", "0.06, +0.1", "-1.25, -1.3"})
  void aValueThatRoundsToZeroHasNoSign(double value, String expected) {
    assertThat(Units.signed(value, 1)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"91.2, 91%", "90.2, 90.2%", "90.02, 90.02%", "90.001, 90.00%"})
  void aPercentageNearItsLimitGetsMoreDecimals(double pct, String expected) {
    assertThat(Units.percentAbove(pct, 90)).isEqualTo(expected);
  }

  @Test
  void theUnitSuitsTheSizeOfAValue() {
    assertThat(Units.bitRate(312_500)).isEqualTo("2.5 Mbit/s");
    assertThat(Units.bitRate(125e6)).isEqualTo("1,000 Mbit/s");
    assertThat(Units.decimalBytes(20_480)).isEqualTo("20 kB");
    assertThat(Units.decimalBytes(2L << 30)).isEqualTo("2.1 GB");
    assertThat(Units.period(Duration.ofMinutes(90))).isEqualTo("90 min");
    assertThat(Units.period(Duration.ofDays(5))).isEqualTo("5 days");
  }

  @ParameterizedTest
  @CsvSource({"NaN", "Infinity"})
  void aValueThatIsNotFiniteGivesNoText(double value) {
    assertThat(
            List.of(
                Units.trimmed(value, 1),
                Units.signed(value, 1),
                Units.plain(value),
                Units.threeDigits(value),
                Units.grouped(value, 1),
                Units.percentAbove(value, 90),
                Units.share(value),
                Units.fineMs(value),
                Units.bitRate(value),
                Units.multiple(value)))
        .containsOnly("");
  }

  @Test
  void aShortTimeBelowAMillisecondIsInMicroseconds() {
    assertThat(Units.shortTime(87_400)).isEqualTo("87 µs");
    assertThat(Units.shortTime(12_345_678)).isEqualTo("12.35 ms");
  }

  @ParameterizedTest
  @CsvSource({"119, 119 s", "120, 2 min", "7199, 119 min", "7200, 2 h", "172800, 2 d"})
  void roundsAges(long seconds, String expected) {
    assertThat(Units.age(Duration.ofSeconds(seconds))).isEqualTo(expected);
  }

  @Test
  void roundsAndGroupsAsStringFormatDoes() {
    double[] values = {
      0, -0.0, -0.004, 0.05, 0.125, 1.005, 2.5, 999.5, -999.9996, -123456.75, 1e-9, 2e21
    };
    for (double value : values) {
      for (int digits = 0; digits < 4; digits++) {
        assertThat(Units.fixed(value, digits))
            .isEqualTo(String.format(Locale.ROOT, "%." + digits + "f", value));
        assertThat(Units.grouped(value, digits))
            .isEqualTo(String.format(Locale.ROOT, "%,." + digits + "f", value));
      }
    }
    assertThat(Units.grouped(Double.NaN, 1)).isEmpty();
  }
}
