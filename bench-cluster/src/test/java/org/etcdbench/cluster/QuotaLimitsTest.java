package org.etcdbench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuotaLimitsTest {

  @ParameterizedTest
  @CsvSource({"0, 8", "100, 108", "1000, 1050", "1900, 1946", "2000, 2000", "4000, 4200"})
  void limitsGrowthWithoutAQuotaAndStaysBelowTheDefaultOne(long sizeMib, long limitMib) {
    assertThat(Math.round(QuotaLimits.limitWithoutQuota(sizeMib << 20) / (double) (1 << 20)))
        .isEqualTo(limitMib);
  }
}
