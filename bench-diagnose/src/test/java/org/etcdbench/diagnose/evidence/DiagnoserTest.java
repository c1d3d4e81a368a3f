package org.etcdbench.diagnose.evidence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.google.common.io.Resources;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.etcdbench.core.time.Time;
import org.etcdbench.diagnose.fault.Severity;
import org.etcdbench.diagnose.rules.ClusterDiagnosis;
import org.etcdbench.diagnose.rules.EvidenceException;
import org.etcdbench.diagnose.rules.Problem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DiagnoserTest {
  private static final String HEADING =
      "| ENDPOINT | ID | VERSION | DB SIZE | IS LEADER | IS LEARNER | RAFT TERM | RAFT INDEX | RAFT APPLIED INDEX | ERRORS |\n";

  static ClusterDiagnosis diagnose(String... files) throws Exception {
    Diagnoser evidence = new Diagnoser(Time.SYSTEM);
    for (int i = 0; i < files.length; i++) {
      evidence.read("f" + i, new ByteArrayInputStream(files[i].getBytes(StandardCharsets.UTF_8)));
    }
    return evidence.finish(Optional.of(Duration.ofMinutes(1)));
  }

  static List<String> serious(ClusterDiagnosis diagnosis) {
    return diagnosis.problems().stream()
        .filter(one -> one.severity() != Severity.NOTE)
        .map(Problem::code)
        .toList();
  }

  @Test
  void slightlyUnequalSizesAreNormalAndProveNothingAboutTheData() throws Exception {
    ClusterDiagnosis diagnosis =
        diagnose(
            HEADING
                + """
                | a:2379 | a1 | 3.5.1 | 112 MB | true  | false | 9 | 5000 | 5000 | |
                | b:2379 | b2 | 3.5.1 | 119 MB | false | false | 9 | 5000 | 5000 | |
                | c:2379 | c3 | 3.5.1 | 123 MB | false | false | 9 | 5000 | 5000 | |
                """);

    assertThat(serious(diagnosis)).containsExactly("data-bug");
    assertThat(String.join(" ", diagnosis.facts())).contains("5,000", "112 MB to 123 MB");
    assertThat(diagnosis.gaps()).anyMatch(gap -> gap.how().contains("hashkv"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      textBlock =
          """
          a:2379, a1, 3.3.27, 1.8 GB, true, 4, 90 => near-quota
          a:2379, a1, 3.5.30, 20 MB, true, false, 4, 9000, 10, => apply-lag
          a:2379, a1, 3.5.30, 20 MB, true, false, 4, 90, 90, memberID:7 alarm:NOSPACE , x => quota
          a:2379, a1, 3.6.14, 3.6.0, 900 MB, 100 MB, 89%, 2.1 GB, true, false, 4, 90, 90, , , false => fragmented
          a:2379, a1, 3.7.1, , 1.0 GB, 1.0 GB, 0%, 1.1 GB, true, false, 4, 90, 90, , 3.6.0, true => near-quota
          a:2379 is unhealthy: failed to commit proposal: context deadline exceeded => member-down
          a1, unstarted, , http://a:2380, , true => membership
          [{"endpoint":"a:2379","health":false,"took":"1ms","error":"Active Alarm(s): CORRUPT "}] => corruption
          [{"Endpoint":"a","Status":{"header":{"member_id":18446744073709551615},"version":"3.5.30","dbSize":9,"raftTerm":2}}] => no-leader
          """)
  void readsEachFormOfEtcdctl(String line, String code) throws Exception {
    assertThat(serious(diagnose("$ etcdctl\n" + line))).containsExactly(code);
  }

  @Test
  void readsAnAlarmThatIsWrappedIntoTheNextLineOfATable() throws Exception {
    String rows =
        "| a | a1 | 3.5.30 | 2 MB | true | false | 9 | 5 | 5 | memberID:7 |\n| | | | | | | | | | alarm:CORRUPT |";

    assertThat(serious(diagnose(HEADING + rows))).containsExactly("corruption");
  }

  @Test
  void combinesTheMemberListWithFailedChecks() throws Exception {
    String list =
        "a1, started, a, http://a:2380, http://a:2379\nb2, started, b, http://b:2380, http://b:2379\nc3, started, c, http://c:2380, http://c:2379";

    assertThat(
            serious(diagnose(list, "a:2379 is unhealthy: timeout\nb:2379 is unhealthy: timeout")))
        .containsExactly("quorum-lost", "member-down");
    assertThat(
            serious(
                diagnose(
                    list,
                    "a:2379 is unhealthy: timeout\nb:2379 is unhealthy: timeout",
                    "c:2379, c3, 3.5.30, 20 MB, false, false, 4, 90, 90,")))
        .as("a member that has a leader proves a quorum")
        .containsExactly("member-down");
  }

  static String resource(String name) throws IOException {
    return Resources.toString(
        Resources.getResource(DiagnoserTest.class, name), StandardCharsets.UTF_8);
  }

  /** Each file has the status, health, member list, hashes and alarms of three real members. */
  @ParameterizedTest
  @CsvSource({
    "3.5-ok-table, ''",
    "3.5-learner-simple, ''",
    "3.5-learner-json, ''",
    "3.5-down-table, member-down",
    "3.5-nospace-table, quota",
    "3.5-quorum-json, quorum-lost no-leader member-down failed-requests",
    "3.3-nospace-json, quota data-bug",
    "3.3-quorum-simple, quorum-lost member-down failed-requests data-bug"
  })
  void judgesTheOutputOfARealEtcdctl(String name, String codes) throws Exception {
    ClusterDiagnosis diagnosis = diagnose(resource("etcd-" + name + ".txt"));

    assertThat(String.join(" ", serious(diagnosis))).isEqualTo(codes);
    assertThat(diagnosis.logs()).as("etcdctl's own log lines are not a member's").isNull();
  }

  @Test
  void statesAnAlarmOnceAndAFailureWithTheReasonThatEtcdctlLogged() throws Exception {
    Problem alarm = diagnose(resource("etcd-3.5-nospace-table.txt")).problems().get(0);

    assertThat(alarm.members()).containsExactly("m0", "m1", "m2");
    assertThat(alarm.sentences()).hasSize(1);
    assertThat(diagnose(resource("etcd-3.5-down-table.txt")).problems().get(0).sentences())
        .last(InstanceOfAssertFactories.STRING)
        .endsWith("connection refused.");
  }

  @Test
  void aClusterInWhichEveryHealthCheckFailsIsCritical() throws Exception {
    assertThat(diagnose("a:2379 is unhealthy: timeout\nb:2379 is unhealthy: timeout").problems())
        .extracting(Problem::severity)
        .containsExactly(Severity.CRITICAL);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Failed to get the status of endpoint a:2379 (etcdserver: permission denied)",
        "Failed to get the status of endpoint a:2379 (etcdserver: user name not found)",
        "Failed to get the hash of endpoint a:2379 (context deadline exceeded)",
        "a:2379, 11\nb:2379, 12"
      })
  void aRefusedRequestOrHashesOfUnknownRevisionsAreOnlyMissingEvidence(String text)
      throws Exception {
    ClusterDiagnosis diagnosis = diagnose(text);

    assertThat(diagnosis.problems()).isEmpty();
    assertThat(diagnosis.facts()).isEmpty();
    assertThat(diagnosis.gaps()).hasSize(4);
  }

  private static String hash(String member, int revision, int hash) {
    return "[{\"Endpoint\":\"%s\",\"HashKV\":{\"header\":{\"revision\":%s},\"hash\":%s,\"compact_revision\":-1}}]\n"
        .formatted(member, revision, hash);
  }

  @Test
  void onlyHashesOfOneRevisionProveThatTheMinorityDiffers() throws Exception {
    assertThat(diagnose(hash("a", 9, 1) + hash("b", 9, 2) + hash("c", 9, 1)).problems())
        .extracting(Problem::code, Problem::members)
        .containsExactly(tuple("corruption", List.of("b")));
    assertThat(diagnose(hash("a", 9, 1) + hash("b", 10, 2)).problems()).isEmpty();
    assertThat(diagnose(hash("a", 9, 1) + hash("b", 9, 1)).gaps()).hasSize(3);
  }

  private static String status(int id, int index, int revision) {
    return "[{\"Endpoint\":\"m%s\",\"Status\":{\"header\":{\"member_id\":%1$s,\"revision\":%s},\"version\":\"3.5.30\",\"dbSize\":9,\"leader\":1,\"raftIndex\":%s,\"raftAppliedIndex\":%3$s}}]\n"
        .formatted(id, revision, index);
  }

  @Test
  void differentRevisionsAreSuspiciousOnlyAfterTheSameEntries() throws Exception {
    assertThat(serious(diagnose(status(1, 50, 40) + status(2, 50, 37))))
        .containsExactly("corruption");
    assertThat(serious(diagnose(status(1, 50, 40) + status(2, 47, 37)))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "900 kB, 90 MB, true",
    "20 kB, 2.0 MB, false",
    "300 MB, 500 MB, false",
    "300 MB, 700 MB, true"
  })
  void sizesAreUnequalIfBothTheirRatioAndTheirDifferenceAreLarge(
      String small, String large, boolean unequal) throws Exception {
    String rows =
        "a:1, a1, 3.5.30, %s, true, false, 4, 9, 9,\nb:1, b1, 3.5.30, %s, false, false, 4, 9, 9,";

    assertThat(serious(diagnose(rows.formatted(small, large))).contains("unequal-sizes"))
        .isEqualTo(unequal);
  }

  @Test
  void refusesTheOutputOfHundredsOfMembers() {
    String rows =
        IntStream.range(0, 1000)
            .mapToObj(i -> i + ":2379 is unhealthy: timeout\n")
            .collect(Collectors.joining());

    assertThatThrownBy(() -> diagnose(rows))
        .isInstanceOf(EvidenceException.class)
        .hasMessageContaining("200");
  }

  @ParameterizedTest
  @CsvSource({"0, failed-requests", "1, ''"})
  void theRequestsThatALearnerRefusesAreNoFailures(int learner, String code) throws Exception {
    String page =
        "etcd_server_is_learner %s\ngrpc_server_handled_total{grpc_code=\"Unavailable\",grpc_method=\"Range\"} 500";

    assertThat(String.join(" ", serious(diagnose(page.formatted(learner))))).isEqualTo(code);
  }

  @ParameterizedTest
  @CsvSource({"Txn, 0, slow-requests", "Defragment, 0, ''", "Defragment, 20, slow-requests"})
  void requestsAreSlowByTheirHistogramOrBySlowApplies(String method, int slowApplies, String code)
      throws Exception {
    String page =
        """
        etcd_server_slow_apply_total %2$s
        etcd_mvcc_range_total 1000
        grpc_server_handling_seconds_bucket{grpc_method="%1$s",le="0.25"} 0
        grpc_server_handling_seconds_bucket{grpc_method="%1$s",le="0.5"} 500
        grpc_server_handling_seconds_bucket{grpc_method="%1$s",le="+Inf"} 500
        """;

    assertThat(String.join(" ", serious(diagnose(page.formatted(method, slowApplies)))))
        .isEqualTo(code);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a:2379, a1, 3.6.14, 3.6.0, 9.0 GB, 8.0 GB, 11%, 18 EB, true, false, 4, 90, 90, , , false",
        "[{\"Endpoint\":\"a\",\"Status\":{\"header\":{\"member_id\":1},\"leader\":1,\"dbSize\":2000000000,\"dbSizeQuota\":-1}}]",
        "etcd_mvcc_db_total_size_in_bytes 2e9\netcd_server_quota_backend_bytes -1"
      })
  void aNegativeQuotaIsNoLimit(String text) throws Exception {
    ClusterDiagnosis diagnosis = diagnose(text);

    assertThat(diagnosis.inputs()).hasSize(1);
    assertThat(diagnosis.problems()).isEmpty();
    assertThat(diagnosis.gaps()).noneMatch(gap -> gap.what().contains("quota"));
  }

  @Test
  void theOutputOfFieldsIsRefusedWithTheFormatToUse() {
    assertThatThrownBy(() -> diagnose("\"ClusterID\" : 1\n\"MemberID\" : 2\n\"DBSize\" : 20480"))
        .isInstanceOf(EvidenceException.class)
        .hasMessageContaining("-w json");
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      textBlock =
          """
          n1  00000000000000a1  9 MB  8 MB (88.89%)  00000000000000a1  9  2  9  false  memberID:161 alarm:NOSPACE => quota
          n1  a1  9 MB  8 MB (88.89%)  a1  9  2  9  false  3.6.14  3.6.0  memberID:161 alarm:CORRUPT => corruption
          n1  a1  9 MB  8 MB (88.89%)  0000000000000000  9  2  9  false  3.6.14  3.6.0  etcdserver: no leader => no-leader
          n1  a1  900 MB  8 MB (0.89%)  a1  9  2  9  false  3.6.14  3.6.0 => fragmented
          | ENDPOINT | HEALTH | TOOK | ERROR |~| a:2379 | true | 4.3s | | => slow-requests
          [{"endpoint":"a:2379","health":true,"took":"4.3s"}] => slow-requests
          """)
  void readsTalosAndTheTimeOfAHealthCheck(String lines, String code) throws Exception {
    assertThat(serious(diagnose(lines.replace('~', '\n')))).containsExactly(code);
  }

  @Test
  void aTruncatedRowIsRefusedWithItsLine() {
    assertThatThrownBy(() -> diagnose(HEADING + "| a | a1 | 3.5.30 | 2 MB | tr"))
        .isInstanceOf(EvidenceException.class)
        .hasMessageContaining("f0, line 2");
  }

  /** A member with this many syncs below 4 ms and between 64 and 128 ms. */
  private static String metrics(String id, int started, int fast, int slow) {
    return """
        etcd_server_id{server_id="%s"} 1
        process_start_time_seconds %s
        etcd_disk_wal_fsync_duration_seconds_bucket{le="0.004"} %s
        etcd_disk_wal_fsync_duration_seconds_bucket{le="0.064"} %3$s
        etcd_disk_wal_fsync_duration_seconds_bucket{le="0.128"} %s
        etcd_disk_wal_fsync_duration_seconds_bucket{le="+Inf"} %4$s
        """
        .formatted(id, started, fast, fast + slow);
  }

  @Test
  void twoDumpsInAnyOrderShowWhatTheTotalsHide() throws Exception {
    String later = metrics("a1", 1, 1_000_100, 500);

    assertThat(serious(diagnose(later))).isEmpty();
    assertThat(diagnose(later, metrics("a1", 1, 1_000_000, 0)).problems())
        .singleElement()
        .satisfies(
            problem -> assertThat(problem.sentences().get(0)).contains("64 and 128 ms", "60 s"));
  }

  @Test
  void tellsMembersAndRestartsApart() throws Exception {
    assertThat(diagnose(metrics("a1", 1, 900, 0) + metrics("b2", 1, 0, 900)).problems())
        .flatExtracting(Problem::members)
        .containsExactly("f0 #2");
    assertThat(diagnose(metrics("a1", 1, 900, 0), metrics("a1", 2, 200, 0)).problems())
        .extracting(Problem::code)
        .containsExactly("restarts");
  }

  @Test
  void aMemberThatTwoJobsScrapeCountsOnce() throws Exception {
    String sample =
        "etcd_server_leader_changes_seen_total{instance=\"a:2379\",job=\"%s\"} 3 1767000000000\n";

    assertThat(diagnose(sample.formatted("x") + sample.formatted("y")).problems().get(0).evidence())
        .extracting(one -> one.value())
        .containsExactly(3.0);
  }

  @Test
  void tooFewSyncsAreMissingEvidence() throws Exception {
    ClusterDiagnosis diagnosis = diagnose(metrics("a1", 1, 20, 0));

    assertThat(diagnosis.facts()).isEmpty();
    assertThat(diagnosis.gaps()).anyMatch(gap -> gap.what().equals("WAL syncs"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "fio-3.33\n clat percentiles (usec):\n | 99.00th=[ 5]\n sync percentiles (msec):\n | 1.00th=[ 2],\n | 99.00th=[ 21], 99.50th=[ 90]",
        "{\"fio version\":\"fio-3.33\",\"jobs\":[{\"sync\":{\"lat_ns\":{\"percentile\":{\"99.000000\":21000000}}}}]}",
        "99th percentile of fsync is 21000000 ns"
      })
  void readsTheSyncTimesOfFio(String text) throws Exception {
    assertThat(diagnose(text).problems())
        .singleElement()
        .satisfies(problem -> assertThat(problem.sentences().get(0)).contains("21.0 ms"));
  }

  @Test
  void refusesATruncatedJsonReportOfFio() {
    assertThatThrownBy(() -> diagnose("{\n\"fio version\" : \"fio-3.33\",\n\"jobs\" : [{"))
        .isInstanceOf(EvidenceException.class);
  }

  @Test
  void fioWithoutSyncsProvesNothing() throws Exception {
    assertThat(diagnose("fio-3.33\n clat percentiles (usec):\n | 99.00th=[ 5]").facts()).isEmpty();
  }

  @Test
  void logLinesAmongOtherEvidenceAreRead() throws Exception {
    ClusterDiagnosis diagnosis =
        diagnose(
            "a:2379 is healthy: took = 1ms\n2025-03-05 10:00:09.000000 C | wal: no space left on device");

    assertThat(Objects.requireNonNull(diagnosis.logs()).faults()).hasSize(1);
  }

  @Test
  void aMemberThatItsErrorNamesIsNamedOnce() throws Exception {
    assertThat(
            diagnose("Failed to get the status of endpoint m7 (member m7: no answer)")
                .problems()
                .get(0)
                .sentences())
        .containsExactly("m7: no answer.");
  }
}
