package org.etcdbench.core.util;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RangeEndTest {
  private static String end(String prefix) {
    return HexFormat.of().formatHex(RangeEnd.ofPrefix(HexFormat.of().parseHex(prefix)));
  }

  @ParameterizedTest
  @CsvSource({"612f, 6130", "00, 01", "7f, 80", "61ffff, 62", "fffe, ffff"})
  void incrementsTheLastByteThatCanGrow(String prefix, String expected) {
    assertThat(end(prefix)).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "ff", "ffff"})
  void isUnboundedIfNoKeyFollowsThePrefix(String prefix) {
    assertThat(end(prefix)).isEqualTo("00");
  }
}
