package org.etcdbench.report.summary;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RequiredQuotaTest {
  @Test
  void namesTheSmallestQuotaThatLeavesAFifthFreeUnlessTheDefaultDoes() {
    assertThat(RequiredQuota.sentence(1638L << 20)).isEmpty();
    assertThat(RequiredQuota.sentence(1639L << 20).orElseThrow()).contains("=" + (3L << 30));
    assertThat(RequiredQuota.sentence(8L << 30).orElseThrow()).contains("=" + (10L << 30));
  }
}
