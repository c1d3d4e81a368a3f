package org.etcdbench.core.diagnosis.internal.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import org.etcdbench.core.diagnosis.internal.EvidenceException;
import org.etcdbench.core.diagnosis.internal.MetricsDump;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MetricsTextTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{instance=<redacted>} 0",
        "{...} 0",
        "{job=\"a\",job=\"b\"} 0",
        "{service.name=\"etcd\"} 0",
        "{\"service.name\"=\"etcd\"} 0",
        " 0 1700000000000000000"
      })
  void readsASampleWhoseLabelsOrTimestampAreIrregular(String rest) throws EvidenceException {
    assertThat(MetricsText.ofPage("m1", "etcd_server_has_leader" + rest))
        .singleElement()
        .matches(MetricsDump::lacksLeader);
  }
}
