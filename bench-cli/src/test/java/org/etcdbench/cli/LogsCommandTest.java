package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.diagnose.log.LogAnalyzer;
import org.etcdbench.diagnose.report.LogAnswer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LogsCommandTest {
  /** Pasted log lines of a slow list request; the second lacks its closing brace. */
  static final String PASTED =
      """
      {"level":"warn","ts":"2025-03-05T10:00:05.100+0800","caller":"etcdserver/util.go:166","msg":"apply request took too long","took":"612.5ms","expected-duration":"100ms","prefix":"read-only range ","request":"key:\\"/registry/replicasets/\\" range_end:\\"/registry/replicasets0\\" ","response":"range_response_count:2849 size:13000000"}
      {"level":"warn","ts":"2025-03-05T10:00:05.101+0800","caller":"v3rpc/interceptor.go:197","msg":"request stats","start time":"2025-03-05T10:00:04.487+0800","time spent":"613ms","remote":"192.0.2.7:4100","response type":"/etcdserverpb.KV/Range","request count":0,"request size":50,"response count":2849,"response size":13000023,"request content":"key:\\"/registry/replicasets/\\" range_end:\\"/registry/replicasets0\\" "
      """;

  @TempDir Path directory;

  private String file(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text).toString();
  }

  @Test
  void leadsWithTheCauseItsEvidenceAndAdvice() throws IOException {
    String out = CliRun.runBare("logs", file("m1.log", PASTED)).endsWith(ExitCode.OK).out();

    assertThat(out).startsWith("Likely cause: large lists\n");
    assertThat(out.replaceAll("\\s+", " "))
        .contains(
            "/registry/replicasets/ (2,849 keys, 12.4 MiB) from 192.0.2.7",
            "limit=500",
            "Not understood: 0 lines",
            "read in part: 1 line");
    assertThat(out.lines()).hasSizeLessThanOrEqualTo(25).allMatch(line -> line.length() <= 80);
  }

  @Test
  void theLibrarysAnswerLeadsWithAFault() throws Exception {
    LogAnalyzer analyzer = new LogAnalyzer(Instant.parse("2025-04-01T00:00:00Z"));
    analyzer.read(
        "m1",
        new ByteArrayInputStream((PASTED + "panic: nil map").getBytes(StandardCharsets.UTF_8)));

    assertThat(LogAnswer.of(analyzer.finish()).headline()).contains("panic: nil map");
  }

  @ParameterizedTest
  @CsvSource({"1, none", "2, elections"})
  void oneElectionThatDelayedNothingIsNoCause(int elections, String cause) throws IOException {
    String log =
        IntStream.rangeClosed(1, elections)
            .mapToObj(
                term ->
                    "raft2025/03/05 10:0%s:00 INFO: raft.node: a1 changed leader from b2 to c3 at term %s\n"
                        .formatted(term, term))
            .collect(Collectors.joining());

    String json = CliRun.runBare("logs", file("m1.log", log), "--json").endsWith(ExitCode.OK).out();

    assertThat(new ObjectMapper().readTree(json).path("likelyCause").asText("none"))
        .isEqualTo(cause);
  }

  @ParameterizedTest
  @ValueSource(strings = {"-o", "-w"})
  void printsTheCountsAsJson(String option) throws IOException {
    JsonNode json =
        new ObjectMapper()
            .readTree(
                CliRun.runBare("logs", file("m1.log", PASTED), option, "json")
                    .endsWith(ExitCode.OK)
                    .out());

    assertThat(
            Stream.of("slowApplies", "slowSyncs", "leaderChanges", "likelyCause")
                .map(field -> json.path(field).asText()))
        .containsExactly("1", "0", "0", "large-lists");
  }

  @Test
  void logTextStaysTextInTheTerminalAndThePage() throws IOException {
    Path page = directory.resolve("page.html");
    String markup = "<script>a\\u001b[2J\\n<b>";
    String log = file("m1.log", PASTED.replace("replicasets", markup).replace("192.0.2.7", markup));

    String out =
        CliRun.runBare("logs", log, "--full", "--html", page.toString())
            .endsWith(ExitCode.OK)
            .out();

    assertThat(out).contains("/registry/<script>a?[2J?<b>/");
    assertThat(Files.readString(page))
        .contains("&lt;script&gt;a", "<svg")
        .doesNotContain("<script>a");
  }

  @Test
  void theProfileHasTheListsShapeAndNoKeyName() throws Exception {
    Path profile = directory.resolve("slow.yaml");

    CliRun.runBare("logs", file("m1.log", PASTED), "--profile", profile.toString())
        .endsWith(ExitCode.OK);

    Scenario list =
        Profiles.parse(profile.toString(), Profiles.text(profile), List.of(), MemberNames.ours())
            .scenarios()
            .get(0)
            .kinds()
            .get(0);
    assertThat(Files.readString(profile)).doesNotContain("registry", "replicasets", "192.0.2.7");
    assertThat(list.listed()).contains(2849);
    assertThat(2849L * (list.data().keySizeBytes() + list.data().valueSizeBytes()))
        .isCloseTo(13_000_000L, withinPercentage(1));
  }

  @Test
  void aQuietLogHasNoCauseAndNoProfile() throws IOException {
    String log = file("m1.log", "2025-03-05 10:00:05.000000 I | mvcc: store.index: compact 17\n");

    CliRun run =
        CliRun.runBare("logs", log, "--profile", directory.resolve("p.yaml").toString())
            .endsWith(ExitCode.FAILED);

    assertThat(run.out()).startsWith("No known fault or slow request in 1 etcd line");
    assertThat(run.err()).contains("--profile: not written");
  }

  @Test
  void badInputsAreRefusedAndNothingIsOverwritten() throws IOException {
    String log = file("m1.log", PASTED);

    assertThat(
            CliRun.runBare("logs", log, file("app.log", "started\n"))
                .endsWith(ExitCode.USAGE)
                .err())
        .contains("app.log: contains no etcd log lines");
    assertThat(CliRun.runBare("logs", log, log).endsWith(ExitCode.USAGE).err())
        .contains("is given twice");
    assertThat(CliRun.runBare("logs", directory.toString()).endsWith(ExitCode.USAGE).err())
        .contains("is a directory");
    assertThat(CliRun.runBare("logs", log, "--html", log).endsWith(ExitCode.USAGE).err())
        .contains("would overwrite");
    assertThat(Path.of(log)).hasContent(PASTED);
  }
}
