package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.collect.Collections2;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.etcdbench.cli.console.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Logs of incidents, and recorded logs of the versions that the tests cannot start. */
class DiagnoseLogsTest {
  private static final Path FILES = Repo.root().resolve("bench-cli/src/test/resources");
  private static final String STATUS = "recorded/3.7.1/status-table.txt";
  private static final String ERROR =
      "{\"level\":\"error\",\"ts\":\"2025-03-05T10:00:00Z\",\"caller\":\"etcdserver/server.go:1\",\"msg\":\"something new\",\"token\":\"hidden\"}\n";

  @TempDir private Path directory;

  private static String path(String name) {
    return FILES.resolve(name).toString();
  }

  private static String text(String name) throws IOException {
    return Files.readString(FILES.resolve(name));
  }

  private String file(String text) throws IOException {
    return Files.writeString(directory.resolve("input.txt"), text).toString();
  }

  private static JsonNode logs(String file) throws IOException {
    return new ObjectMapper()
        .readTree(CliRun.runBare("logs", file, "--json").endsWith(ExitCode.OK).out());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          incidents/k3s-own-lines.log       | critical | quota             | alarm:NOSPACE
          incidents/stopped-repeatedly.log  | warning  | restarts          | cgroup
          incidents/sizes-in-log.log        | warning  | near-quota        | delete keys
          incidents/crash-taken-as-over.log | critical | crash             | nil pointer
          incidents/stuck-learner.txt       | warning  | membership        | 192.0.2.12
          incidents/client-without-tls.txt  | critical | member-down       | --cacert
          incidents/v2-data.log             | critical | version-mismatch  | check v2store
          incidents/panic-cause-lost.log    | critical | version-mismatch  | write-only [recovered]
          incidents/slow-logins.txt         | warning  | authentication    | 2,500
          incidents/write-trace.log         | warning  | member-stalled    | 2.9 s
          incidents/client-error.log        | warning  | member-down       | firewall
          incidents/add-refused.log         | warning  | membership        | endpoint health
          incidents/promotion-refused.txt   | warning  | membership        | member promote
          incidents/add-then-timeout.txt    | warning  | membership        | a1b2c3d4e5f60002
          incidents/quota-error-dropped.txt | critical | quota             | alarm disarm
          incidents/compaction-begun.log    | warning  | compaction        | 1.9 s
          incidents/trace-alone.log         | warning  | large-lists       | 100,000
          incidents/write-timed-out.txt     | warning  | failed-requests   | deadline exceeded
          incidents/check-perf-failed.txt   | warning  | slow-requests     | 2.412345s
          incidents/defrag-failed.txt       | warning  | maintenance-failed | 192.0.2.11
          incidents/kubectl-failed.txt      | warning  | failed-requests   | request timed out
          incidents/join-failed.txt         | warning  | failed-requests   | check-etcd
          incidents/voter-becomes-learner.txt | warning | membership       | 2b3c4d5e6f708192
          incidents/pasted-excerpts.log     | warning  | slow-disk         | 8.4 s
          recorded/3.6.14/killed.log        | warning  | killed            | 22:52:09
          recorded/3.7.1/killed.log         | warning  | killed            | 22:41:21
          recorded/3.7.1/quota-disarmed.log | critical | quota             | alarm list
          recorded/3.7.1/removed-flag.log   | critical | bad-configuration | --feature-gates
          recorded/3.6.14/data-of-3.7.log   | critical | version-mismatch  | 3.7.0
          """)
  void namesTheProblemOfAnIncident(String name, String status, String code, String detail)
      throws IOException {
    JsonNode json = DiagnoseCommandTest.json(path(name));

    assertThat(json.path("status").asText()).isEqualTo(status);
    assertThat(json.at("/problems/0/code").asText()).isEqualTo(code);
    assertThat(json.at("/problems/0").toString()).contains(detail);
    if (name.endsWith(".log")) {
      assertThat(logs(path(name)).path("likelyCause").asText()).isEqualTo(code);
    }
  }

  /** The code and severity of each problem, except for the note that a log is mixed. */
  private static List<String> problems(String... files) throws IOException {
    List<String> problems = new ArrayList<>();
    for (JsonNode one : DiagnoseCommandTest.json(files).path("problems")) {
      problems.add(one.path("code").asText() + " " + one.path("severity").asText());
    }
    problems.remove("mixed-logs note");
    return problems;
  }

  @ParameterizedTest
  @CsvSource({
    "incidents/revocation-on-slow-disk.log, unexplained",
    "recorded/3.5.30/small-lease-on-slow-disk.log, unexplained",
    "recorded/3.5.30/writes-behind-large-lease.log, lease-revocations"
  })
  void aRevocationIsBlamedOnlyIfSmallWritesWereAppliedFaster(String name, String code)
      throws IOException {
    assertThat(problems(path(name))).containsExactly(code + " warning");
  }

  @Test
  void pastedExcerptsAreJudgedLikeSeparateFilesInAnyOrder() throws IOException {
    List<String> excerpts = List.of(text("incidents/pasted-excerpts.log").split("(?m)^(?=# )"));
    List<String> files = new ArrayList<>();
    for (String excerpt : excerpts) {
      files.add(Files.writeString(directory.resolve(files.size() + ".log"), excerpt).toString());
    }
    List<String> separate = problems(files.toArray(String[]::new));

    assertThat(separate).containsExactly("slow-disk warning", "elections note");
    for (List<String> order : Collections2.permutations(excerpts)) {
      assertThat(problems(file(String.join("", order)))).isEqualTo(separate);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "3.3/none.rolling-restart",
        "3.4/none.withdrawn-voter",
        "3.5/none.rolling-restart",
        "3.5/none.replaced-member",
        "3.5/membership.unstarted-voter",
        "3.7/none.failover"
      })
  void realLogsThatAreJoinedOrMergedWithoutNamesKeepTheirProblems(String name) throws IOException {
    String named = "faults/" + name + ".log";
    Map<String, String> logs = new TreeMap<>();
    text(named)
        .lines()
        .map(line -> line.split(": ", 2))
        .forEach(parts -> logs.merge(parts[0], parts[1] + "\n", String::concat));
    List<String> separate = problems(path(named));

    for (List<String> order : Collections2.permutations(logs.values())) {
      assertThat(problems(file(String.join("", order)))).isEqualTo(separate);
    }
    assertThat(problems(file(byTime(String.join("", logs.values()))))).isEqualTo(separate);
  }

  private static String byTime(String log) {
    return log.lines()
        .sorted(Comparator.comparing(line -> line.replaceFirst("^\\D*", "").replace('/', '-')))
        .collect(Collectors.joining("\n"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"3.6.14", "3.7.1"})
  void slowRequestsHaveTheirKeyCounts(String version) throws IOException {
    assertThat(logs(path("recorded/" + version + "/slow-requests.log")).path("worstRequests"))
        .extracting(one -> one.path("type").asText(), one -> one.path("keys").asInt())
        .contains(tuple("list", 20_000), tuple("count", 20_000), tuple("delete-range", 10_000));
  }

  @Test
  void alarmsAreNotCheckedInALogOfCurrentEtcdWithoutAStatus() throws IOException {
    String log = path("recorded/3.6.14/quota-active.log");
    JsonNode gap = logs(log).at("/notChecked/0");

    assertThat(gap.path("how").asText()).contains("etcdctl alarm list");
    assertThat(DiagnoseCommandTest.json(log).path("notChecked")).contains(gap);
    assertThat(DiagnoseCommandTest.json(log, path(STATUS)).path("notChecked")).doesNotContain(gap);
    assertThat(logs(path("faults/3.5/killed.log")).path("notChecked")).isEmpty();
  }

  @Test
  void anUnexplainedErrorLeadsEveryFormatWithoutFailingTheCommand() throws IOException {
    String log = file(ERROR);
    Path page = directory.resolve("page.html");
    JsonNode json =
        DiagnoseCommandTest.json(log, "--fail-on", "warning", "--html", page.toString());
    String headline = json.path("headline").asText();

    assertThat(headline).contains("something new").doesNotContain("hidden");
    assertThat(json.path("status").asText()).isEqualTo("incomplete");
    assertThat(logs(log).path("headline").asText()).isEqualTo(headline);
    assertThat(logs(log).path("likelyCause").isNull()).isTrue();
    assertThat(CliRun.runBare("logs", log).out()).startsWith(headline);
    assertThat(
            CliRun.runBare("diagnose", log, "--fail-on", "incomplete")
                .endsWith(ExitCode.INCONCLUSIVE)
                .out()
                .lines()
                .limit(1))
        .allMatch(line -> line.endsWith(headline));
    assertThat(page).content().contains("something new").doesNotContain("No known problem");
  }

  @Test
  void aKnownProblemRanksBeforeAnUnexplainedError() throws IOException {
    JsonNode json = DiagnoseCommandTest.json(file(ERROR), path("recorded/3.7.1/killed.log"));

    assertThat(json.path("headline").asText()).doesNotContain("something new");
    assertThat(json.at("/unrecognized/0/significant").asBoolean()).isTrue();
  }

  @Test
  void theErrorsOfAClientCountInANamedFileButNotInABundle() throws IOException {
    String client =
        file(
            "other\n".repeat(50)
                + "E0305 10:00:01.000000 1 status.go:71] etcdserver: request timed out");

    assertThat(DiagnoseCommandTest.json(client, path(STATUS)).path("headline").asText())
        .contains("request timed out");
    assertThat(DiagnoseCommandTest.json(directory.toString(), path(STATUS)).path("unrecognized"))
        .isEmpty();
  }

  @Test
  void aLaterStatusReplacesOnlyTheErrorsOfEtcdctlThatItWouldShow() throws IOException {
    String full = "Error: etcdserver: mvcc: database space exceeded\n";
    String slow = "Error: etcdserver: request timed out\n";

    assertThat(DiagnoseCommandTest.json(file(full + text(STATUS))).path("problems")).isEmpty();
    assertThat(DiagnoseCommandTest.json(file(text(STATUS) + full)).path("status").asText())
        .isEqualTo("critical");
    assertThat(DiagnoseCommandTest.json(file(slow + text(STATUS))).findValuesAsText("code"))
        .containsExactly("failed-requests");
  }

  @Test
  void aLoggedSizeGivesWayToALaterStatusOrAHigherQuota() throws IOException {
    HealthyOutputs cluster = new HealthyOutputs("main", 1);
    String status = cluster.transcript();
    String unnamed = text("incidents/sizes-in-log.log");
    String log =
        Diagnoses.line(0, "info", "skipped", "'local-member-id':'" + cluster.id(1) + "'") + unnamed;
    String metrics = cluster.metrics(2_200_000_000L) + "etcd_server_quota_backend_bytes 8e9\n";

    assertThat(Diagnoses.problems(Diagnoses.json(directory, log + status))).isEmpty();
    assertThat(Diagnoses.problems(Diagnoses.json(directory, metrics, log))).isEmpty();
    for (String stands : List.of(status + log, unnamed + status, unnamed + metrics)) {
      assertThat(Diagnoses.problems(Diagnoses.json(directory, stands)))
          .isEqualTo("warning near-quota");
    }
  }

  @ParameterizedTest
  @CsvSource({"one-slow-request, unexplained, 104 ms", "long-compaction, compaction, 41.7 s"})
  void aRareDelayOrALongCompactionIsANote(String name, String code, String figure)
      throws IOException {
    String log = path("incidents/" + name + ".log");
    JsonNode first = DiagnoseCommandTest.json(log, "--fail-on", "warning").at("/problems/0");

    assertThat(first.path("code").asText()).isEqualTo(code);
    assertThat(first.toString()).contains(figure);
    assertThat(logs(log).path("likelyCause").isNull()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"12, 299ms, note", "13, 104ms, warning", "1, 300ms, warning"})
  void delaysInTwelveHoursAreAWarningIfTheyAreFrequentOrLong(
      int count, String took, String severity) throws IOException {
    String log =
        text("incidents/one-slow-request.log")
            .replaceFirst(".*took too long.*\n", "$0".repeat(count))
            .replace("104.3ms", took);

    assertThat(DiagnoseCommandTest.json(file(log)).at("/problems/0/severity").asText())
        .isEqualTo(severity);
  }

  @Test
  void namesTheLargestListBesideTheSlowestAndNoFileAsAMember() throws IOException {
    String log = file(text("incidents/two-lists.log"));

    assertThat(DiagnoseCommandTest.json(log).at("/problems/0/evidence").toString())
        .contains("/registry/events/", "/registry/pods/", "12.4 MiB", "The member in ");
  }

  @ParameterizedTest
  @CsvSource({"0, 1", "1, 2", "0, 2"})
  void aLargeListIsAWarningHoweverRareItIs(int from, int to) throws IOException {
    String log =
        file(String.join("\n", text("incidents/two-lists.log").lines().toList().subList(from, to)));

    assertThat(logs(log).path("likelyCause").asText()).isEqualTo("large-lists");
    assertThat(DiagnoseCommandTest.json(log).path("status").asText()).isEqualTo("warning");
  }
}
