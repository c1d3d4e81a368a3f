package org.etcdbench.report.write;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SpreadsheetTextTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "=2+2",
        "+1",
        "-x",
        "@SUM(A1)",
        "\t=1",
        "\r=1",
        "\uFF1D1",
        "'=2+2",
        "''-",
        "-1.",
        "-"
      })
  void escapesFormulasReversibly(String text) {
    assertThat(SpreadsheetText.write(text)).isEqualTo("'" + text);
    assertThat(SpreadsheetText.read(SpreadsheetText.write(text))).isEqualTo(text);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "3.5.21", "-0.12", "-5", "12.5", "m1", "'quoted'", "a=b", "500..2000"})
  void leavesNumbersAndOtherTextAsTheyAre(String text) {
    assertThat(SpreadsheetText.write(text)).isEqualTo(text);
    assertThat(SpreadsheetText.read(text)).isEqualTo(text);
  }
}
