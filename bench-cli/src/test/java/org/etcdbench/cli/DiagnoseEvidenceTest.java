package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.etcdbench.cli.DiagnoseCommandTest.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.cli.console.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Transcripts, outputs from each pod and support bundles, as operators keep them. */
class DiagnoseEvidenceTest {
  private static final Path EVIDENCE = Repo.root().resolve("bench-cli/src/test/resources/evidence");

  @TempDir private Path directory;

  private static String path(String name) {
    Path example = Repo.root().resolve("docs/examples").resolve(name);
    return (Files.exists(example) ? example : EVIDENCE.resolve(name)).toString();
  }

  /** Each problem as its severity, its code and its members. */
  static List<String> findings(JsonNode json) {
    return json.path("problems")
        .valueStream()
        .map(
            one ->
                Stream.concat(
                        Stream.of(one.path("severity"), one.path("code")).map(JsonNode::asText),
                        one.path("members").valueStream().map(JsonNode::asText).sorted())
                    .collect(Collectors.joining(" "))
                    .replaceAll("https://192\\.0\\.2|192\\.0\\.2|:2379", ""))
        .toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          failover.txt | warning member-down .11; note elections
          hashes-from-each-pod.txt | critical corruption member 7d08b3c6e1f2a459 (etcd-1)
          node-bundle.tar.gz | note data-bug .11 .12 .13
          two-of-five-down.txt | warning member-down .14 .15
          alarm-disarmed.txt | note resolved .11 .12 .13; note data-bug .11 .12 .13
          slow-database-open.log | ''
          sizes-from-each-pod.txt | warning unequal-sizes member 7d08b3c6e1f2a459 (etcd-1); note data-bug member 2c51e7a90b34d8f6 (etcd-0) member 7d08b3c6e1f2a459 (etcd-1) member b96f40d25a7c13e8 (etcd-2)
          health-takes-seconds.txt | warning slow-requests .12
          must-gather | warning fragmented .11 .12 .13; note data-bug .11 .12 .13
          omc-status.txt | warning fragmented .11 .12 .13; note data-bug .11 .12 .13
          talos-status.txt | warning fragmented .11 .12 .13
          old-version-slow-disk.metrics | warning slow-disk old-version-slow-disk.metrics; warning data-bug old-version-slow-disk.metrics
          endpoint-status.txt | warning data-bug .1 .2 .3
          heartbeat-and-metrics.txt | warning slow-disk .11; warning late-heartbeats heartbeat-and-metrics.txt
          """)
  void findsWhatEachFileShows(String name, String expected) throws IOException {
    assertThat(String.join("; ", findings(json(path(name))))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "failover.txt, 3, 1, 0",
    "two-of-five-down.txt, 5, 2, 0",
    "node-bundle.tar.gz, 3, 0, 1"
  })
  void statesHowManyFurtherFailuresTheClusterSurvives(
      String name, int voters, int down, int further) throws IOException {
    JsonNode quorum = json(path(name)).path("quorum");

    assertThat(
            Stream.of("voters", "down", "furtherFailures")
                .map(field -> quorum.path(field).numberValue()))
        .containsExactly(voters, down, further);
  }

  @ParameterizedTest
  @CsvSource({"three-disks.txt, 41.156608 18.219008", "fio-percentiles-only.txt, 64.0"})
  void reportsEachSlowDisk(String name, String p99sMs) throws IOException {
    JsonNode json = json(path(name));

    assertThat(findings(json)).containsExactly("warning slow-disk");
    assertThat(String.join(" ", json.path("problems").findValuesAsText("value"))).isEqualTo(p99sMs);
  }

  @Test
  void readsAStatusThatFollowsALongLog() throws IOException {
    String log = Files.readString(EVIDENCE.resolve("slow-database-open.log")).repeat(2000);
    Path file =
        Files.writeString(
            directory.resolve("all.txt"),
            log + Files.readString(EVIDENCE.resolve("corrupt-status.txt")));

    assertThat(findings(json(file.toString())))
        .containsExactly("critical corruption .12", "note data-bug .11 .12 .13");
  }

  @Test
  void aLogThatEndsWhileTheDatabaseIsLockedIsCriticalInBothCommands() throws IOException {
    Path slow = EVIDENCE.resolve("slow-database-open.log");
    String locked =
        Files.write(directory.resolve("m1.log"), Files.readAllLines(slow).subList(0, 2)).toString();

    assertThat(findings(json(locked))).containsExactly("critical data-locked m1.log");
    assertThat(CliRun.runBare("logs", "-o", "json", locked).out()).contains("data-locked");
    assertThat(CliRun.runBare("logs", "-o", "json", slow.toString()).out())
        .doesNotContain("data-locked");
  }

  @ParameterizedTest
  @CsvSource({
    "W | etcdserver: alarm NOSPACE raised by peer 7d08b3c6e1f2a459, true, warning quota",
    "C | wal: crc mismatch, true, warning damaged-data",
    "C | wal: crc mismatch, false, critical damaged-data",
    "C | etcdmain: member count is unequal, true, critical membership-rejected"
  })
  void aLaterStatusEndsOnlyTheLoggedFaultsThatItDisproves(
      String line, boolean list, String expected) throws IOException {
    String transcript =
        (line.contains("peer")
                ? ""
                : "2026-02-03 10:00:08.000000 I | embed: listening for peers on https://192.0.2.12:2380\n")
            + "2026-02-03 10:00:09.000000 "
            + line
            + "\n"
            + (list
                ? Files.readString(EVIDENCE.resolve("must-gather/etcd_info/member_list.json"))
                : "")
            + Files.readString(EVIDENCE.resolve("omc-status.txt"));

    JsonNode json = json(Files.writeString(directory.resolve("t"), transcript).toString());

    assertThat(findings(json)).first().isEqualTo(expected + " t");
  }

  @Test
  void skipsEmptyAndUnrelatedFilesUnlessThereIsNothingElse() throws IOException {
    String empty = Files.createFile(directory.resolve("alarms.txt")).toString();
    String unrelated = path("must-gather/etcd_info/object_count.json");

    JsonNode json =
        json(
            path("must-gather/etcd_info/alarm_list.json"),
            path("must-gather/etcd_info/endpoint_status.json"),
            empty,
            unrelated);

    assertThat(findings(json))
        .containsExactly("warning fragmented .11 .12 .13", "note data-bug .11 .12 .13");
    assertThat(json.path("inputs")).hasSize(2);
    assertThat(json.path("skipped").findValuesAsText("reason"))
        .containsExactly("empty", "unrelated");
    CliRun.runBare("diagnose", empty).endsWith(ExitCode.USAGE);
    CliRun.runBare("diagnose", empty, unrelated).endsWith(ExitCode.USAGE);
    CliRun.runBare("diagnose", directory.toString()).endsWith(ExitCode.USAGE);
  }

  @ParameterizedTest
  @CsvSource({
    "corrupt-status.txt, critical, 15",
    "corrupt-status.txt, incomplete, 15",
    "omc-status.txt, critical, 0",
    "omc-status.txt, warning, 14",
    "node-bundle.tar.gz, warning, 0",
    "node-bundle.tar.gz, incomplete, 11"
  })
  void exitsWithTheCodeOfTheAnswerFromTheGivenLevel(String name, String level, int code) {
    assertThat(CliRun.runBare("diagnose", path(name), "--fail-on", level).code()).isEqualTo(code);
  }
}
