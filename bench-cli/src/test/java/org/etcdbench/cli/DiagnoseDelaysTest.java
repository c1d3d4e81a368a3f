package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.etcdbench.cli.Diagnoses.incident;
import static org.etcdbench.cli.Diagnoses.line;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.etcdbench.cli.console.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which delays are notes, and which members they are blamed on. */
class DiagnoseDelaysTest {
  private static final String SLOW = "apply request took too long";
  private static final String READ =
      "'prefix':'read-only range ','took':'%dms','request':'%s','response':'%s'";

  @TempDir private Path directory;

  /** The problems of a log of five minutes with these lines. */
  private String inQuietLog(String lines) throws IOException {
    return Diagnoses.problems(
        Diagnoses.json(
            directory,
            line(0, "info", "saved snapshot", "")
                + lines
                + line(300, "info", "saved snapshot", "")));
  }

  private static String event(String kind, double sec, int ms) {
    return switch (kind) {
      case "read" ->
          line(
              sec,
              "warn",
              SLOW,
              READ.formatted(ms, "key:\\'/a/b\\' ", "range_response_count:1 size:90"));
      case "list", "huge-list" ->
          line(
              sec,
              "warn",
              SLOW,
              READ.formatted(
                  ms,
                  "key:\\'/a/\\' range_end:\\'/a0\\' ",
                  "range_response_count:2000 size:"
                      + (kind.equals("list") ? 2_400_000 : 12_995_415)));
      case "heartbeat" ->
          line(
              sec,
              "warn",
              "leader failed to send out heartbeat on time",
              "'to':'b2','expected-duration':'200ms','exceeded-duration':'" + (ms - 200) + "ms'");
      default ->
          line(
              sec,
              "warn",
              "rejected connection on client endpoint",
              "'remote-addr':'192.0.2.7:4100','error':'local error: tls: bad record MAC'");
    };
  }

  @ParameterizedTest
  @CsvSource({
    "read, 3, 0.3, 180, note unexplained",
    "read, 2, 60, 180, note unexplained",
    "read, 3, 60, 110, warning unexplained",
    "read, 11, 0.01, 110, warning unexplained",
    "read, 8, 0.5, 250, warning unexplained",
    "read, 1, 0, 300, warning unexplained",
    "list, 1, 0, 180, note large-lists",
    "list, 3, 60, 110, warning large-lists",
    "list, 1, 0, 307, warning large-lists",
    "huge-list, 1, 0, 101, warning large-lists",
    "heartbeat, 1, 0, 292, note late-heartbeats",
    "heartbeat, 1, 0, 400, warning late-heartbeats",
    "heartbeat, 3, 60, 250, warning late-heartbeats",
    "handshake, 1, 0, 0, note tls-rejected",
    "handshake, 3, 60, 0, warning tls-rejected"
  })
  void anEventInAQuietLogIsANoteUnlessItIsLongOrRecurs(
      String kind, int count, double stepSec, int ms, String problems) throws IOException {
    assertThat(
            inQuietLog(
                IntStream.range(0, count)
                    .mapToObj(i -> event(kind, 30 + i * stepSec, ms))
                    .collect(Collectors.joining())))
        .isEqualTo(problems);
  }

  @ParameterizedTest
  @CsvSource({"1, false", "3, true"})
  void onlyASeriesOfBrokenHandshakesPointsToCertificates(int count, boolean advised)
      throws IOException {
    String log =
        line(0, "info", "saved snapshot", "")
            + IntStream.range(0, count)
                .mapToObj(i -> event("handshake", 30 + 60 * i, 0))
                .collect(Collectors.joining());

    String problem = Diagnoses.json(directory, log).at("/problems/0").toString();

    assertThat(problem).contains("tls-rejected");
    assertThat(problem.contains("certificate")).isEqualTo(advised);
  }

  @ParameterizedTest
  @ValueSource(strings = {"list", "heartbeat", "handshake"})
  void anExcerptOfOneEventDoesNotShowThatItWasRare(String kind) throws IOException {
    assertThat(Diagnoses.json(directory, event(kind, 0, 250)).path("status").asText())
        .isEqualTo("warning");
  }

  @Test
  void theMembersWithSlowCompactionsAreNamedAndEachCompactionCountsOnce() throws IOException {
    JsonNode json = Diagnoses.json(directory, incident("four-slow-disks.log"));

    assertThat(Diagnoses.problems(json)).isEqualTo("warning slow-disk");
    assertThat(json.at("/problems/0/members"))
        .extracting(JsonNode::asText)
        .containsExactly("cp-4", "cp-5", "cp-6", "cp-7");
    assertThat(json.path("headline").asText()).contains("cp-4", "cp-5", "cp-6", "cp-7");
    assertThat(json.at("/problems/0/evidence/0").asText()).contains("2 compactions", "110 ms");
  }

  @ParameterizedTest
  @CsvSource({
    "100ms, 1s, '', warning slow-disk",
    "30ms, 300ms, '', note slow-disk",
    "1s, 3s, '', ''",
    "2ms, 20ms, '', ''",
    "1ms, 1s, resume scheduled compaction, ''"
  })
  void aCompactionIsSlowIfItTookSeveralTimesAsLongAsTheSameOnAnotherMember(
      String fast, String slow, String before, String problems) throws IOException {
    String done =
        line(9, "info", "finished scheduled compaction", "'compact-revision':7,'took':'%s'");

    assertThat(
            Diagnoses.problems(
                Diagnoses.json(
                    directory,
                    line(0, "info", before, "") + done.formatted(fast),
                    done.formatted(slow))))
        .isEqualTo(problems);
  }

  @Test
  void textLogsAreComparedToo() throws IOException {
    String done =
        "2026-03-04 10:00:09.000000 I | mvcc: finished scheduled compaction at 7 (took %s)";

    assertThat(
            Diagnoses.problems(
                Diagnoses.json(directory, done.formatted("0.1s"), done.formatted("1s"))))
        .isEqualTo("warning slow-disk");
  }

  @Test
  void theSummaryNamesEveryAffectedMember() throws IOException {
    List<String> members = List.of("north", "east", "south", "west", "center");
    for (String member : members) {
      Files.writeString(
          directory.resolve(member),
          "etcd_server_heartbeat_send_failures_total 900\netcd_server_id{server_id=\""
              + member
              + "\"} 1");
    }

    String out = CliRun.runBare("diagnose", directory.toString()).endsWith(ExitCode.OK).out();

    assertThat(out.substring(0, out.indexOf("Advice"))).contains(members);
  }
}
