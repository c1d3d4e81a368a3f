package org.etcdbench.diagnose.capture;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.assertj.core.data.Offset;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.MetricReading;
import org.junit.jupiter.api.Test;

class ClientCallsTest {
  private static final Instant FROM = Instant.parse("2026-12-24T10:00:00Z");

  /** Creates metrics with these counter increases over ten seconds. */
  private static MemberMetrics member(String name, Map<String, Integer> counts) {
    Map<String, MetricReading> metrics = new HashMap<>();
    counts.forEach((key, count) -> metrics.put(key, new MetricReading.Counter(count)));
    return new MemberMetrics(
        name, "http://" + name, FROM, FROM.plusSeconds(10), 2, 0, null, false, metrics);
  }

  private static MemberMetrics silent(String name) {
    return new MemberMetrics(
        name, "http://" + name, null, null, 0, 2, "Connection refused", false, Map.of());
  }

  @Test
  void countsTheWatchesOfOthersAndLeases() {
    Map<String, MetricReading> metrics =
        new HashMap<>(member("m1", Map.of(served("LeaseGrant"), 20)).metrics());
    metrics.put("etcd_network_client_grpc_sent_bytes_total", new MetricReading.Counter(1));
    metrics.put("etcd_debugging_mvcc_watcher_total", new MetricReading.Gauge(12, 13, 12, 13, 12.5));
    MemberMetrics watched =
        new MemberMetrics(
            "m1", "http://m1", FROM, FROM.plusSeconds(10), 2, 0, null, false, metrics);

    ClientCalls calls = ClientCalls.of(List.of(watched), 1).orElseThrow();

    assertThat(calls.watches()).isEqualTo(12);
    assertThat(calls.leasesPerSec()).isEqualTo(2);
  }

  private static String served(String method) {
    return "grpc_server_handled_total{grpc_code=OK,grpc_method=" + method + "}";
  }

  private static MemberMetrics busy(String name, int watchAnswers) {
    return member(
        name,
        Map.of(
            "etcd_network_client_grpc_sent_bytes_total",
            108_500,
            "grpc_server_msg_sent_total{grpc_method=Watch}",
            watchAnswers,
            served("Range"),
            50,
            served("Put"),
            60,
            served("Txn"),
            40));
  }

  @Test
  void countsStreamedRangesAsRanges() {
    MemberMetrics member =
        member(
            "m1",
            Map.of(
                "etcd_network_client_grpc_sent_bytes_total",
                1,
                served("Range"),
                50,
                served("RangeStream"),
                30));

    assertThat(ClientCalls.of(List.of(member), 2).orElseThrow().rangesPerSec()).isEqualTo(8);
  }

  @Test
  void addsUpWhatMembersCounted() {
    ClientCalls calls = ClientCalls.of(List.of(busy("m1", 0), busy("m2", 0)), 2).orElseThrow();

    assertThat(calls.rangesPerSec()).isEqualTo(10);
    assertThat(calls.putsPerSec()).isEqualTo(12);
    assertThat(calls.txnsPerSec()).isEqualTo(8);
    assertThat(calls.complete()).isTrue();
  }

  @Test
  void saysWhoseCountsAreMissing() {
    MemberMetrics silent = silent("m2");

    assertThat(ClientCalls.of(List.of(busy("m1", 0), silent), 2).orElseThrow().complete())
        .isFalse();
    assertThat(ClientCalls.of(List.of(busy("m1", 0)), 3).orElseThrow().complete()).isFalse();
    assertThat(ClientCalls.missingReason(silent)).isEqualTo("Connection refused");
    assertThat(ClientCalls.of(List.of(silent), 1)).isEmpty();
  }

  /** Excludes 100 write responses of 35 bytes each, and 55 kB sent to the capture's own watch. */
  @Test
  void estimatesTheReadResponseSize() {
    ClientCalls calls = ClientCalls.of(List.of(busy("m1", 100)), 1).orElseThrow();

    assertThat(calls.answerBytes(new WriteTotals(100, 10, 55_000, 100)).orElseThrow())
        .isCloseTo(1000, Offset.offset(1e-6));
  }

  @Test
  void doesNotCountOtherClientsWatchEventsAsReads() {
    ClientCalls calls = ClientCalls.of(List.of(busy("m1", 300)), 1).orElseThrow();

    assertThat(calls.answerBytes(new WriteTotals(100, 10, 55_000, 100))).isEmpty();
  }
}
