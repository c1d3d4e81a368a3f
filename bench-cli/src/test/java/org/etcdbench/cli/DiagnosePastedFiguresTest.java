package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.etcdbench.cli.console.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Pasted figures are judged, or else reported as not read. */
class DiagnosePastedFiguresTest {
  private static final String SYNCS = "rate(etcd_disk_wal_fsync_duration_seconds_bucket[5m])";
  private static final String QUERY = "histogram_quantile(0.99, " + SYNCS + ")";
  private static final String SLOW = "\n{instance=\"192.0.2.1:2379\"} 0.0912\n";
  private static final String STATUS =
      """

      $ etcdctl endpoint status --cluster
      https://192.0.2.1:2379, 2a0c5e6a2b7d9c31, 3.5.29, 41 MB, true, false, 6, 913204, 913204,
      """;

  @TempDir private Path directory;

  private static List<String> unread(JsonNode json) {
    return json.path("notChecked").findValuesAsText("what").stream()
        .filter(what -> what.startsWith("the figures in"))
        .toList();
  }

  private CliRun diagnose(String text, String level) throws IOException {
    Path file = Files.writeString(directory.resolve("pasted.txt"), text);
    return CliRun.runBare("diagnose", file.toString(), "--fail-on", level);
  }

  @Test
  void slowSyncsBelowTheirQueryAreASlowDisk() throws IOException {
    String pasted = Diagnoses.incident("pasted-quantiles.txt");
    JsonNode json = Diagnoses.json(directory, pasted);

    assertThat(Diagnoses.problems(json)).isEqualTo("warning slow-disk");
    assertThat(json.at("/problems/0/members")).hasSize(3);
    assertThat(json.at("/problems/0/evidence").toString()).contains("58.7 ms", "91.2 ms");
    assertThat(unread(json)).isEmpty();
    diagnose(pasted, "warning").endsWith(ExitCode.WARNING);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        QUERY + "\n" + SLOW,
        "histogram_quantile(.99, sum by (le, pod) (" + SYNCS + "))\n{pod=\"etcd-1\"}\t0.0912",
        "histogram_quantile(0.99, sum(" + SYNCS + ") by (instance, le))" + SLOW,
        "$ promtool query instant http://prometheus:9090 '"
            + QUERY
            + "'\n{instance=\"a:2379\"} => 0.0912 @[1767225600.123]",
      })
  void theResultsOfAKnownQueryAreEvidenceByThemselves(String pasted) throws IOException {
    assertThat(Diagnoses.problems(Diagnoses.json(directory, pasted)))
        .isEqualTo("warning slow-disk");
  }

  @ParameterizedTest
  @CsvSource({
    "etcd_disk_wal_fsync_duration_seconds, 0.0039, ''",
    "etcd_disk_wal_fsync_duration_seconds, NaN, ''",
    "etcd_disk_wal_fsync_duration_seconds, 0.012, note slow-disk",
    "etcd_disk_backend_commit_duration_seconds, 0.012, ''",
    "etcd_network_peer_round_trip_time_seconds, 0.0912, ''",
    "etcd_network_peer_round_trip_time_seconds, 0.4, warning slow-network"
  })
  void eachMetricHasItsOwnLimit(String metric, String seconds, String problems) throws IOException {
    String pasted =
        "histogram_quantile(0.99, rate(%s_bucket{job=\"etcd\"}[5m]))\n{instance=\"a:2379\"} %s\n"
            .formatted(metric, seconds);
    JsonNode json = Diagnoses.json(directory, pasted + STATUS);

    assertThat(Diagnoses.problems(json)).isEqualTo(problems);
    assertThat(unread(json)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        SLOW,
        "histogram_quantile(0.5, " + SYNCS + ")" + SLOW,
        "1000 * " + QUERY + SLOW,
        QUERY + " * 1000" + SLOW,
        "histogram_quantile(0.99, rate(grpc_server_handling_seconds_bucket[5m]))" + SLOW,
        "histogram_quantile(0.99, sum by (le) (" + SYNCS + "))\n{} 0.0912",
        QUERY + "\n{instance=\"b:2379\"} 0.002\n" + SLOW,
        QUERY + "\n{instance=\"192.0.2.1:2379\"} 0.002" + SLOW,
        QUERY + "\n{instance=\"a:2379\"}\n0.0912",
        QUERY + "\n0.0912",
        "instance:etcd_disk_wal_fsync_duration_seconds:histogram_quantile{instance=\"a\"} 0.09",
        "{\"status\":\"success\",\"data\":{\"resultType\":\"vector\",\"result\":[{\"metric\":{},\"value\":[1767225600,\"0.09\"]}]}}",
        "192.0.2.1:2379   91.2 ms   58 ms",
        "WAL fsync p99 (ms): 91",
        "etcd_server_has_leader{instance=\"a:2379\"} => 0 @[1767225600.123]",
        "The p99 of fsync was 91ms on the first node.",
        "## WAL fsync\n\n| node | ms |\n|---|---|\n| first | 91 |",
        "\"Time\",\"etcd-1 WAL fsync\"\n2026-03-04 10:00:00,0.0912"
      })
  void otherFiguresPreventAnAllClear(String pasted) throws IOException {
    JsonNode json = Diagnoses.json(directory, pasted + STATUS);

    assertThat(Diagnoses.problems(json)).isEmpty();
    assertThat(json.path("status").asText()).isEqualTo("incomplete");
    assertThat(json.path("headline").asText()).contains("not read");
    assertThat(unread(json)).hasSize(1);
  }

  @Test
  void unreadFiguresAreMissingEvidenceInAnyFileOrBundle() throws IOException {
    diagnose(SLOW + STATUS, "warning").endsWith(ExitCode.OK);
    diagnose(SLOW + STATUS, "incomplete").endsWith(ExitCode.INCONCLUSIVE);
    assertThat(diagnose(SLOW, "warning").endsWith(ExitCode.USAGE).err()).contains("line 2");

    assertThat(unread(Diagnoses.json(directory, STATUS, SLOW))).hasSize(1);
    assertThat(unread(DiagnoseCommandTest.json(directory.toString()))).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        QUERY,
        "$ etcdctl version\netcdctl version: 3.5.29\nAPI version: 3.5",
        "$ kubectl get pods\nNAME READY STATUS RESTARTS AGE\netcd-cp-1 1/1 Running 0 45s",
        "# HELP go_gc_duration_seconds The p99.\ngo_gc_duration_seconds{quantile=\"0.5\"} 0.0001",
        "Mar 04 10:00:00 cp-1 kubelet[7]: Observed pod startup duration, latency 2.5s",
        "    - --unsafe-no-fsync=false\n    port: 2381"
      })
  void otherTextHasNoUnreadFigures(String text) throws IOException {
    assertThat(unread(Diagnoses.json(directory, text + STATUS))).isEmpty();
  }
}
