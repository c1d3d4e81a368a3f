package org.etcdbench.diagnose.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.etcdbench.diagnose.rules.EvidenceException;
import org.etcdbench.diagnose.rules.MetricsDump;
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

  @ParameterizedTest
  @ValueSource(strings = {"", "'", "\\\"", "\u201d"})
  void labelsWithOtherQuotesOrNoneGiveTheSameDump(String quote) throws Exception {
    String page =
        IntStream.range(0, 300)
            .mapToObj(
                "etcd_network_peer_round_trip_time_seconds_bucket{To=\"a1\",le=\"0.%s\"} 7\n"
                    ::formatted)
            .collect(Collectors.joining());

    assertThat(MetricsText.ofPage("m1", page.replace("\"", quote)))
        .hasSize(1)
        .isEqualTo(MetricsText.ofPage("m1", page));
  }
}
