package org.etcdbench.report.digits;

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
}
