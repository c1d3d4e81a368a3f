package org.etcdbench.cli.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OptionValuesTest {
  @ParameterizedTest
  @CsvSource({
    "8GB, 8000000000",
    "8G, 8000000000",
    "8GiB, 8589934592",
    "100 MB, 100000000",
    "17, 17"
  })
  void aSizeHasTheUnitsOfAProfile(String text, long bytes) {
    assertThat(OptionValues.bytes(text)).isEqualTo(bytes);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "-1GB", "500m", "1.5B", "8XB"})
  void otherTextIsRefused(String text) {
    assertThatIllegalArgumentException().isThrownBy(() -> OptionValues.bytes(text));
  }
}
