package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.etcdbench.cli.Diagnoses.incident;
import static org.etcdbench.cli.Diagnoses.line;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Good news ends a problem of its own cluster, and of no other. */
class DiagnoseGoodNewsTest {
  private static final HealthyOutputs MAIN = new HealthyOutputs("main", 9);
  private static final HealthyOutputs LATER = new HealthyOutputs("main", 9, 1, 3, 50_000);
  private static final HealthyOutputs EVENTS = new HealthyOutputs("events", 20);
  private static final String DEFAULT_ID = "8e9e05c52164694d";
  private static final String DEFAULT_ALARM = "memberID:10276657743932975437 alarm:NOSPACE";
  private static final String PANIC = "panic: invalid database\n";

  @TempDir private Path directory;

  /** The severity and code of the problems that are no notes. */
  private String serious(String... files) throws IOException {
    return serious(Diagnoses.json(directory, files));
  }

  private static String serious(JsonNode json) {
    return json.path("problems")
        .valueStream()
        .map(one -> one.path("severity").asText() + " " + one.path("code").asText())
        .filter(one -> !one.startsWith("note"))
        .collect(Collectors.joining(", "));
  }

  private static String withAlarm(String status) {
    return status
        .replace(", \n", ", alarm:NOSPACE\n")
        .replace("\"dbSize\"", "\"errors\":[\"alarm:NOSPACE\"],\"dbSize\"");
  }

  /** The same names and addresses with other IDs. */
  private static String twin(String text) {
    return text.replace("e009", "e777").replace("f009", "f777");
  }

  private static String inPod(String namespace, String command) {
    return "$ kubectl -n " + namespace + " exec db-0 -- etcdctl " + command + "\n";
  }

  private static String alone(int index, String errors) {
    return "127.0.0.1:2379, %s, 3.5.30, 20 MB, true, false, 2, %s, %2$s, %s\n"
        .formatted(DEFAULT_ID, index, errors);
  }

  @ParameterizedTest
  @ValueSource(strings = {"default-ids.txt", "same-addresses.txt"})
  void anAlarmStandsBesideAClusterWithTheSameDefaultIdsOrAddresses(String name) throws IOException {
    JsonNode json = Diagnoses.json(directory, incident(name));

    assertThat(Diagnoses.problems(json)).isEqualTo("critical quota, warning near-quota");
    assertThat(json.path("clusters").findValuesAsText("name")).hasSize(2).doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void twoFoldersWithTheSameAddressesAreTwoClusters(boolean json) throws IOException {
    Map<String, String> folders =
        Map.of(
            "a", withAlarm(json ? MAIN.statusJson() : MAIN.status()),
            "b", twin(json ? LATER.statusJson() : LATER.status()));
    for (Map.Entry<String, String> one : folders.entrySet()) {
      Path folder = Files.createDirectory(directory.resolve(one.getKey()));
      Files.writeString(folder.resolve("status.txt"), one.getValue());
    }
    JsonNode answer = DiagnoseCommandTest.json(directory.toString());

    assertThat(Diagnoses.problems(answer)).isEqualTo("critical quota");
    assertThat(answer.path("clusters")).hasSize(2);
  }

  @Test
  void anotherClusterIdClearsNothingEvenWithTheSameMemberIds() throws IOException {
    String full = withAlarm(MAIN.statusJson());

    assertThat(serious(full + LATER.statusJson())).isEmpty();
    assertThat(serious(full + LATER.statusJson().replace("f009", "f777")))
        .isEqualTo("critical quota, warning cluster-mismatch");
  }

  @Test
  void theMembersOfOneListThatDisagreeOnTheClusterIdAreAMismatch() throws IOException {
    String two = new HealthyOutputs("main", 9, 1, 2, 9000).statusJson();
    HealthyOutputs third = new HealthyOutputs("main", 9, 3, 1, 4);
    String stray = twin(third.statusJson());
    String together = two.replace("]\n", ",") + stray.substring(1);

    for (String text :
        List.of(
            together,
            MAIN.listJson() + two + stray,
            MAIN.listJson() + two + third.statusJson().replace("f009", "f777"),
            MAIN.listJson() + two + twin(third.listJson()) + stray)) {
      assertThat(serious(text)).as(text).startsWith("critical cluster-mismatch");
    }
    assertThat(serious(together + LATER.listJson() + LATER.statusJson())).isEmpty();
  }

  @Test
  void aSingleStatusClearsAnAlarmOnlyIfAnIdLinksIt() throws IOException {
    String full = withAlarm(new HealthyOutputs("main", 9, 1, 1, 9000).status());
    String second =
        "$ date\n" + MAIN.status().replace("9000", "9001").lines().toList().get(1) + "\n";

    assertThat(serious(full + second)).isEqualTo("critical quota");
    assertThat(serious(MAIN.list() + full + second)).isEmpty();
  }

  @Test
  void anAlarmOfAnyMemberIsClearedAtTheSameEndpoint() throws IOException {
    String raised = "$ etcdctl alarm list\nmemberID:7 alarm:NOSPACE\n";
    String status = "$ etcdctl endpoint status\n" + LATER.status().lines().toList().get(0) + "\n";

    assertThat(serious(raised + status)).isEmpty();
    assertThat(serious(raised + "$ etcdctl --endpoints 127.0.0.1:2379 alarm list\n")).isEmpty();
    assertThat(serious(raised + "$ ssh other etcdctl alarm list\n")).isEqualTo("critical quota");
  }

  @ParameterizedTest
  @CsvSource({"orders, false", "billing, true"})
  void anOutputWithoutIdsCountsOnlyInItsNamespace(String namespace, boolean stands)
      throws IOException {
    String status = inPod("orders", "endpoint status --cluster");
    String down = MAIN.health().replaceFirst("is healthy.*", "is unhealthy: EOF");
    String put = inPod("orders", "put a 1");
    Map<String, String> cases =
        Map.of(
            status + withAlarm(MAIN.status()),
            inPod(namespace, "alarm list"),
            status + MAIN.status() + inPod("orders", "endpoint health --cluster") + down,
            inPod(namespace, "endpoint health --cluster") + MAIN.health(),
            inPod("orders", "endpoint health --cluster") + down,
            inPod(namespace, "endpoint health --cluster") + MAIN.health(),
            put + "Error: etcdserver: request timed out\n",
            inPod(namespace, "put a 1") + "OK\n",
            put + "Error: etcdserver: mvcc: database space exceeded\n",
            inPod(namespace, "endpoint status --cluster") + MAIN.status(),
            inPod("orders", "endpoint status") + alone(90, DEFAULT_ALARM),
            inPod(namespace, "endpoint status") + alone(99, ""));

    for (Map.Entry<String, String> one : cases.entrySet()) {
      String before = serious(one.getKey());
      assertThat(before).isNotEmpty();
      assertThat(serious(one.getKey() + one.getValue()))
          .as("%s", one)
          .isEqualTo(stands ? before : "");
    }
  }

  @Test
  void aPodOfAnotherKubernetesContextIsAnotherPod() throws IOException {
    String full = inPod("db", "endpoint status --cluster") + withAlarm(MAIN.status());
    String none = inPod("db", "alarm list");

    assertThat(serious(full + "$ kubectl config use-context staging\n" + none))
        .isEqualTo("critical quota");
    assertThat(serious(full + none.replace("exec", "--context=staging exec")))
        .isEqualTo("critical quota");
  }

  @Test
  void oneMemberWithDefaultIdsRecoversInItsOwnTranscript() throws IOException {
    String list =
        "$ etcdctl member list\n%s, started, default, http://localhost:2380, http://localhost:2379, false\n"
            .formatted(DEFAULT_ID);
    String full = "$ etcdctl endpoint status\n" + alone(90, DEFAULT_ALARM);
    String healthy = "$ etcdctl endpoint status\n" + alone(99, "");
    String crash = line(0, "info", "restarting local member", id(DEFAULT_ID)) + PANIC;

    for (String own : List.of(list, list.replace("localhost:2379", "192.0.2.1:2379"))) {
      assertThat(serious(own + full + healthy)).isEmpty();
      assertThat(serious(full + own + healthy)).isEmpty();
      assertThat(serious(full + "$ etcdctl alarm disarm\n" + DEFAULT_ALARM + "\n" + own)).isEmpty();
      assertThat(serious(crash + own + healthy)).isEqualTo("warning damaged-data");
    }
    assertThat(serious(full, healthy)).isEqualTo("critical quota");
    assertThat(serious(crash + (list + healthy).replace("$ ", "$ ssh other ")))
        .isEqualTo("critical damaged-data");
    assertThat(Diagnoses.json(directory, list, healthy, list + healthy).path("clusters")).isEmpty();
  }

  @Test
  void dumpsWithTheDefaultIdAreOfOneMemberOnlyIfOneProcessServedThem() throws IOException {
    String dump =
        """
        etcd_server_has_leader %s
        etcd_server_id{server_id="8e9e05c52164694d"} 1
        process_cpu_seconds_total %s
        process_start_time_seconds %s
        """;
    String leaderless = dump.formatted(0, 1, 1000);

    assertThat(serious(leaderless, dump.formatted(1, 2, 1000))).isEmpty();
    assertThat(serious(leaderless, dump.formatted(1, 2, 2000))).isEqualTo("critical no-leader");
  }

  private static String id(String id) {
    return "'local-member-id':'" + id + "'";
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          warning  | 'listen-peer-urls':['https://198.51.9.2:2380']
          warning  | 'advertise-client-urls':['https://198.51.9.2:2379']
          warning  | 'name':'main-2','listen-peer-urls':['https://0.0.0.0:2380']
          critical | 'listen-peer-urls':['https://198.51.20.2:2380']
          critical | 'name':'events-2'
          critical | 'name':'main-2','listen-peer-urls':['https://198.51.20.2:2380']
          critical | 'name':'events-2','listen-peer-urls':['https://198.51.9.2:2380']
          critical | 'local-member-id':'e009020000000001','cluster-id':'f777000000000001'
          critical | 'etcd-version':'3.5.30'
          """)
  void aStatusEndsACrashOnlyIfItHasTheMember(String severity, String fields) throws IOException {
    String crash = line(0, "info", "starting an etcd server", fields) + PANIC;

    assertThat(serious(crash + MAIN.listJson() + MAIN.status()))
        .isEqualTo(severity + " damaged-data");
  }

  @Test
  void aLogWithoutIdsIsOfTheMemberThatItsPodIsNamedAfter() throws IOException {
    String crash = "$ kubectl logs etcd-main-2\n" + line(0, "info", "skipped", "") + PANIC;

    assertThat(serious(crash + MAIN.transcript())).isEqualTo("warning damaged-data");
    assertThat(serious(crash + EVENTS.transcript())).isEqualTo("critical damaged-data");
  }

  @Test
  void aLogOfAnotherClusterDoesNotKeepAMemberFromRecovering() throws IOException {
    String crash = line(0, "info", "skipped", id(MAIN.id(2))) + PANIC;
    String other = "$ kubectl logs other\n" + line(0, "info", "skipped", id(EVENTS.id(1)));

    assertThat(serious(crash + other + MAIN.transcript())).isEqualTo("warning damaged-data");
  }

  @ParameterizedTest
  @CsvSource({"f009000000000001, warning quota, ''", "f777, critical quota, warning membership"})
  void aSuccessInALogCountsOnlyForTheLogsOfItsCluster(String cluster, String alarm, String refusal)
      throws IOException {
    String own = line(0, "info", "skipped", id("a1") + ",'cluster-id':'f009000000000001'");
    String other = id("b2") + ",'cluster-id':'" + cluster + "'";

    assertThat(
            serious(
                own + line(1, "warn", "alarm raised", "'alarm':'NOSPACE'"),
                line(9, "warn", "alarm disarmed", other + ",'alarm':'NOSPACE'")))
        .isEqualTo(alarm);
    assertThat(
            serious(
                own
                    + line(
                        1, "warn", "rejecting member add request; not enough healthy members", ""),
                line(9, "info", "added member", other + ",'added-peer-id':'c3'")))
        .isEqualTo(refusal);
  }
}
