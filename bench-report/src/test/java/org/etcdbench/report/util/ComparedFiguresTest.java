package org.etcdbench.report.util;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ComparedFiguresTest {
  @Test
  void keepsTheUsualDigitsIfTheyGiveTheChange() {
    assertThat(ComparedFigures.rates(648.2, 375.1)).containsExactly("648", "375");
    assertThat(ComparedFigures.rates(12_218.4, Double.NaN)).containsExactly("12,218", "");
  }

  @Test
  void addsDigitsUntilTheQuotientGivesTheChange() {
    assertThat(ComparedFigures.rates(31.4, 11.6)).containsExactly("31.4", "11.6");
    assertThat(ComparedFigures.ms(1.04, 1.16)).containsExactly("1.04", "1.16");
  }

  @Test
  void compactFiguresDropDigitsThatTheChangeDoesNotNeed() {
    assertThat(ComparedFigures.compactMs(18.314, 41.664, 12)).containsExactly("18.314", "41.664");
    assertThat(ComparedFigures.compactMs(18.314, 41.664, 10)).containsExactly("18.314", "41.66");
  }
}
