package org.etcdbench.diagnose.evidence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.etcdbench.diagnose.evidence.DiagnoserTest.diagnose;
import static org.etcdbench.diagnose.evidence.DiagnoserTest.resource;
import static org.etcdbench.diagnose.evidence.DiagnoserTest.serious;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.fault.Severity;
import org.etcdbench.diagnose.rules.ClusterDiagnosis;
import org.etcdbench.diagnose.rules.Problem;
import org.etcdbench.diagnose.rules.Quorum;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which member said what, and when. */
class TranscriptsTest {
  private static final String LIST =
      """
      a1, started, a, http://a:2380, http://a:2379, false
      b2, started, b, http://b:2380, http://b:2379, false
      c3, started, c, http://c:2380, http://c:2379, false
      """;
  private static final String NOSPACE = "memberID:178 alarm:NOSPACE ";
  private static final String DOWN =
      " is unhealthy: failed to commit proposal: context deadline exceeded\n";
  private static final String UP = " is healthy: successfully committed proposal: took = 2.1ms\n";

  private static String row(
      String address, String id, boolean leader, int term, int index, String errors) {
    return "%s, %s, 3.5.30, 20 MB, %s, false, %s, %s, %5$s, %s\n"
        .formatted(address, id, leader, term, index, errors);
  }

  /** The status of a1, b2 and c3. */
  private static String status(String leader, int term, int index, String errors) {
    return Stream.of("a1", "b2", "c3")
        .map(
            id ->
                row("http://" + id.charAt(0) + ":2379", id, id.equals(leader), term, index, errors))
        .collect(Collectors.joining());
  }

  private static String onPod(String pod, String command, String output) {
    return "$ kubectl -n kube-system exec -it "
        + pod
        + " -c etcd -- etcdctl "
        + command
        + "\n"
        + output;
  }

  private static boolean saysOrderIsUnknown(ClusterDiagnosis diagnosis) {
    return diagnosis.gaps().stream().anyMatch(gap -> gap.what().contains("order is unknown"));
  }

  private static List<String> findings(ClusterDiagnosis diagnosis) {
    return diagnosis.problems().stream().map(one -> one.severity() + " " + one.code()).toList();
  }

  @ParameterizedTest
  @CsvSource({
    "3.5-failover-table, 3",
    "3.5-rolling-restart-json, 3",
    "3.5-scale-out-simple, 5",
    "3.4-replacement-table, 3"
  })
  void aRealTranscriptOfRoutineWorkIsNeverCriticalAndEndsHealthy(String name, int voters)
      throws Exception {
    String transcript = resource("etcd-" + name + ".txt");

    ClusterDiagnosis diagnosis = diagnose(transcript);

    assertThat(serious(diagnosis)).isEmpty();
    assertThat(diagnosis.quorum()).isEqualTo(new Quorum(voters, voters, 0, true));
    for (int end = transcript.indexOf("\n$ "); end > 0; end = transcript.indexOf("\n$ ", end + 1)) {
      String start = transcript.substring(0, end);
      assertThat(diagnose(start).problems())
          .as(start)
          .noneMatch(one -> one.severity() == Severity.CRITICAL);
    }
  }

  @Test
  void twoLeadersAreCriticalInOneOutputOrInOneTerm() throws Exception {
    String first = row("a:2379", "a1", true, 6, 900, "");

    assertThat(findings(diagnose(first + row("b:2379", "b2", true, 7, 950, ""))))
        .containsExactly("CRITICAL cluster-mismatch");
    assertThat(findings(diagnose(first, row("b:2379", "b2", true, 6, 950, ""))))
        .containsExactly("CRITICAL cluster-mismatch");
  }

  @Test
  void leadersOfTwoTermsInSeparateOutputsAreAnElectionOnlyIfAMemberSawBoth() throws Exception {
    String later = row("b:2379", "b2", true, 7, 950, "");

    assertThat(findings(diagnose(row("a:2379", "a1", true, 6, 900, ""), later)))
        .containsExactly("WARNING cluster-mismatch");
    assertThat(findings(diagnose(later, status("a1", 6, 900, ""))))
        .containsExactly("NOTE elections");
  }

  @Test
  void aLeaderThatIsElectedAgainHasNotMoved() throws Exception {
    ClusterDiagnosis diagnosis =
        diagnose(status("a1", 5, 850, "") + status("a1", 6, 900, "") + status("a1", 7, 950, ""));

    assertThat(findings(diagnosis)).containsExactly("NOTE elections");
    assertThat(diagnosis.problems().get(0).sentences())
        .singleElement()
        .asString()
        .contains("term 6", "term 7", "2 elections")
        .doesNotContain("moved");
  }

  @Test
  void indexesOrderAnAlarmAndItsEndWhateverTheirPlace() throws Exception {
    String alarm = status("a1", 6, 900, NOSPACE);

    assertThat(serious(diagnose(status("a1", 6, 950, "") + alarm))).isEmpty();
    assertThat(serious(diagnose(alarm + status("a1", 6, 850, "")))).containsExactly("quota");
  }

  @Test
  void aRestoreOrdersStatesAgainstTheirTerms() throws Exception {
    String restore = "$ etcdutl snapshot restore backup.db\n";

    assertThat(serious(diagnose(status("a1", 9, 900, NOSPACE) + restore + status("b2", 2, 8, ""))))
        .isEmpty();
    assertThat(serious(diagnose(status("a1", 9, 900, "") + restore + status("b2", 2, 8, NOSPACE))))
        .containsExactly("quota");
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      textBlock =
          """
          a:2379 is unhealthy: timeout => a:2379 is healthy: took = 1ms => member-down
          a:2379 is healthy: took = 3.5s => a:2379 is healthy: took = 1ms => slow-requests
          a:2379, a1, 3.5.30, 9 MB, true, false, 4, 9, 9, alarm:NOSPACE => $ etcdctl --endpoints a:2379 alarm list => quota
          a:2379, a1, 3.5.30, 2.0 GB, true, false, 4, 9, 9, => a:2379, a1, 3.5.30, 9 MB, true, false, 4, 9, 9, => near-quota
          """)
  void theWorseStateStandsUnlessPlaceOrTimeShowsThatItEnded(String bad, String good, String code)
      throws Exception {
    for (ClusterDiagnosis unordered : List.of(diagnose(bad, good), diagnose(good, bad))) {
      assertThat(serious(unordered)).containsExactly(code);
      assertThat(saysOrderIsUnknown(unordered)).isTrue();
    }
    ClusterDiagnosis relapsed = diagnose(good + "\n$ sleep 60\n" + bad);
    assertThat(serious(relapsed)).containsExactly(code);
    assertThat(saysOrderIsUnknown(relapsed)).isFalse();
    assertThat(findings(diagnose(bad + "\n" + good))).containsExactly("NOTE resolved");
    assertThat(
            findings(
                diagnose("Tue Feb  3 11:10:00 CET 2026\n" + good, "2026-02-03T10:00:00Z\n" + bad)))
        .containsExactly("NOTE resolved");
  }

  @Test
  void aRestoreInOneFileDoesNotEndAnAlarmInAnother() throws Exception {
    String restored = "$ etcdutl snapshot restore backup.db\n" + status("a1", 2, 8, "");

    assertThat(serious(diagnose(restored, status("a1", 2, 5, NOSPACE)))).containsExactly("quota");
  }

  @Test
  void indexesThatGoBackAfterAnActionAreReported() throws Exception {
    assertThat(
            diagnose(
                    status("a1", 9, 900, "")
                        + "$ systemctl restart etcd\n"
                        + status("a1", 2, 8, ""))
                .gaps())
        .anyMatch(gap -> gap.what().contains("restored"));
  }

  @Test
  void anAlarmThatIsListedRightAfterItWasDisarmedIsActive() throws Exception {
    assertThat(
            serious(
                diagnose(
                    "$ etcdctl alarm disarm; etcdctl alarm list\n" + (NOSPACE + "\n").repeat(2))))
        .containsExactly("quota");
  }

  @Test
  void oneIdAtTwoAddressesIsOneMemberUnlessItsStatesDiffer() throws Exception {
    String first = row("a:2379", "a1", true, 6, 900, "");

    assertThat(serious(diagnose(first + row("b:2379", "a1", true, 6, 901, "")))).isEmpty();
    assertThat(serious(diagnose(first + row("b:2379", "a1", true, 2, 7, ""))))
        .containsExactly("cluster-mismatch");
  }

  @Test
  void aRepeatedLoopOverPodsHasTheSameMembersEachTime() throws Exception {
    String loop = "$ for p in $pods; do kubectl exec $p -- etcdctl endpoint health; done\n";
    String up = "127.0.0.1:2379" + UP;

    ClusterDiagnosis diagnosis =
        diagnose(loop + up + "127.0.0.1:2379" + DOWN + up + loop + up.repeat(3));

    assertThat(serious(diagnosis)).isEmpty();
    assertThat(diagnosis.quorum()).isEqualTo(new Quorum(3, 3, 0, false));
  }

  @Test
  void aServiceThatEveryMemberAdvertisesIsNoMember() throws Exception {
    String service = "http://etcd:2379";
    String status =
        row("http://a:2379", "a1", true, 6, 900, "")
            + row(service, "a1", true, 6, 900, "")
            + row("http://b:2379", "b2", false, 6, 901, "")
            + row(service, "a1", true, 6, 901, "")
            + row("http://c:2379", "c3", false, 6, 902, "")
            + row(service, "b2", false, 6, 902, "");

    ClusterDiagnosis diagnosis =
        diagnose(LIST.replace(", false", "," + service + ", false") + status + service + DOWN);

    assertThat(diagnosis.problems()).flatExtracting(Problem::members).containsExactly(service);
    assertThat(diagnosis.quorum()).isEqualTo(new Quorum(3, 3, 0, true));
  }

  @Test
  void aTranscriptContinuesAfterAPrintedFile() throws Exception {
    String between = "$ cat /etc/etcd.conf\nETCD_NAME=a\n$ etcdctl endpoint health\n";

    assertThat(serious(diagnose("a:2379" + DOWN + between + "a:2379" + UP))).isEmpty();
  }

  @Test
  void printedFilesAreNotOrderedByTheirPlace() throws Exception {
    assertThat(serious(diagnose("$ cat one.txt\na:2379" + DOWN + "$ cat two.txt\na:2379" + UP)))
        .containsExactly("member-down");
    assertThat(serious(diagnose("==> one <==\na:2379" + DOWN + "==> two <==\na:2379" + UP)))
        .containsExactly("member-down");
  }

  @Test
  void aHealthyPodDoesNotHideAnotherAtTheSameAddress() throws Exception {
    String local = "127.0.0.1:2379";

    ClusterDiagnosis named =
        diagnose(
            LIST
                + onPod("etcd-a", "endpoint health", local + DOWN)
                + onPod("etcd-b", "endpoint health", local + UP));

    assertThat(named.problems().get(0).members()).containsExactly("member a1 (a)");
    assertThat(named.quorum()).isEqualTo(new Quorum(3, 1, 1, true));
    assertThat(serious(diagnose(local + DOWN + local + UP + local + UP)))
        .containsExactly("member-down");
    assertThat(
            serious(
                diagnose(
                    onPod("etcd-a", "endpoint health", local + DOWN)
                        + onPod("etcd-a", "endpoint health", local + UP))))
        .isEmpty();
  }

  @Test
  void aStatusEndsAFailedHealthCheckOnlyAfterAnAction() throws Exception {
    String failed = "http://a:2379" + DOWN;

    assertThat(serious(diagnose(failed + status("a1", 6, 900, "")))).containsExactly("member-down");
    assertThat(serious(diagnose(failed + "$ systemctl restart etcd\n" + status("a1", 6, 900, ""))))
        .isEmpty();
  }

  @Test
  void aMemberThatFailsAgainAndAgainIsAWarningAlthoughItIsUp() throws Exception {
    assertThat(serious(diagnose(("a:2379" + DOWN + "a:2379" + UP).repeat(3))))
        .containsExactly("member-down");
  }

  @Test
  void anEarlierHealthyStatusProvesNoQuorum() throws Exception {
    String failures = "$ systemctl stop etcd\nhttp://a:2379" + DOWN + "http://b:2379" + DOWN;

    assertThat(serious(diagnose(LIST + status("c3", 6, 900, "") + failures)))
        .contains("quorum-lost");
  }

  @Test
  void aMemberThatTheLatestStatusLacksIsNotCountedAsUp() throws Exception {
    String later =
        row("http://a:2379", "a1", true, 6, 99_000, "")
            + row("http://b:2379", "b2", false, 6, 99_000, "");

    ClusterDiagnosis diagnosis = diagnose(LIST + status("a1", 6, 900, "") + later);

    assertThat(serious(diagnosis)).isEmpty();
    assertThat(diagnosis.quorum()).isEqualTo(new Quorum(3, 2, 0, true));
  }

  @ParameterizedTest
  @CsvSource({"3.5.37, 1, 3, 0", "3.5.37, 0, 2, 1", "3.5.30, 1, 1, 0", "3.5.30, 0, 1, 1"})
  void anActiveLinkCountsOnlyInAVersionThatClosesASilentOne(
      String version, int connected, int up, int down) throws Exception {
    String page =
        """
        etcd_network_active_peers{Local="a1",Remote="b2"} 1
        etcd_network_active_peers{Local="a1",Remote="c3"} %s
        etcd_network_active_peers{Local="a1",Remote="dead"} 0
        etcd_server_id{server_id="a1"} 1
        """;

    String status =
        row("http://a:2379", "a1", true, 6, 9, "").replaceFirst("3\\.5\\.\\d+", version);

    assertThat(diagnose(LIST, status, page.formatted(connected)).quorum())
        .isEqualTo(new Quorum(3, up, down, true));
  }

  @ParameterizedTest
  @CsvSource({"900, 120, 3", "500, 120, 2", "900, 3600, 1"})
  void bytesFromAPeerShowThatItIsUpOnlyIfTheyGrewRecently(int bytes, int laterSec, int up)
      throws Exception {
    String page =
        """
        etcd_network_active_peers{Local="a1",Remote="b2"} 1
        etcd_network_active_peers{Local="a1",Remote="c3"} 1
        etcd_network_peer_received_bytes_total{From="b2"} %s
        etcd_network_peer_received_bytes_total{From="c3"} %s
        etcd_server_id{server_id="a1"} 1
        go_memstats_last_gc_time_seconds %s
        process_cpu_seconds_total %3$s
        process_start_time_seconds 1000
        """;

    ClusterDiagnosis diagnosis =
        diagnose(
            LIST,
            row("http://a:2379", "a1", true, 6, 9, ""),
            page.formatted(500, 500, 2000),
            page.formatted(900, bytes, 2000 + laterSec));

    assertThat(diagnosis.quorum()).isEqualTo(new Quorum(3, up, 0, true));
  }

  @Test
  void aLaterStatusReplacesTheSizeInEarlierMetrics() throws Exception {
    String page =
        """
        etcd_mvcc_db_total_size_in_bytes 2.1e9
        etcd_server_id{server_id="a1"} 1
        etcd_server_proposals_committed_total %s
        etcd_server_quota_backend_bytes 2.147e9
        """;

    assertThat(serious(diagnose(status("a1", 6, 900, ""), page.formatted(800)))).isEmpty();
    assertThat(serious(diagnose(status("a1", 6, 900, ""), page.formatted(990))))
        .containsExactly("near-quota");
  }

  private static String hash(int id, int revision, int hash) {
    return "[{\"Endpoint\":\"m%s:2379\",\"HashKV\":{\"header\":{\"cluster_id\":99,\"member_id\":%1$s,\"revision\":%s},\"hash\":%s}}]\n"
        .formatted(id, revision, hash);
  }

  @Test
  void differentHashesStandUntilAllMembersAgreeLater() throws Exception {
    String differ = hash(1, 9, 5) + hash(2, 9, 6) + hash(3, 9, 5);

    assertThat(serious(diagnose(differ, hash(1, 20, 7) + hash(2, 21, 8))))
        .containsExactly("corruption");
    assertThat(serious(diagnose(hash(1, 20, 7) + hash(2, 20, 7) + hash(3, 20, 7), differ)))
        .isEmpty();
  }

  @Test
  void aDisarmedCorruptAlarmIsAWarningUntilHashesAgree() throws Exception {
    String disarmed =
        "memberID:2 alarm:CORRUPT\n$ etcdctl alarm disarm\nmemberID:2 alarm:CORRUPT\n";

    assertThat(findings(diagnose(disarmed))).containsExactly("WARNING corruption");
    assertThat(serious(diagnose(disarmed + hash(1, 9, 5) + hash(2, 9, 5) + hash(3, 9, 5))))
        .isEmpty();
  }

  @Test
  void onlyAMinorityWithAnotherHashIsToBeReplacedAndOnlyAfterABackup() throws Exception {
    String alarm = "memberID:1 alarm:CORRUPT\n";

    assertThat(
            diagnose(alarm, hash(1, 9, 5) + hash(2, 9, 6) + hash(3, 9, 5))
                .problems()
                .get(0)
                .advice())
        .startsWith("Back up")
        .contains("remove m2:2379 ");
    assertThat(diagnose(alarm, hash(1, 9, 5) + hash(2, 9, 6)).problems().get(0).advice())
        .doesNotContain("remove");
  }

  @Test
  void noUsualAdviceDestroysDataWithoutABackupAndAName() {
    Pattern destroys =
        Pattern.compile("(?i)\\b(?:delete |remove |restore |wipe )|with an empty data");

    assertThat(Stream.of(Fault.values()).map(fault -> fault.advice(List.of("m7"))))
        .filteredOn(destroys.asPredicate())
        .singleElement()
        .satisfies(advice -> assertThat(advice).startsWith("Back up").contains("m7"));
  }

  private static String json(int cluster, int... ids) {
    return IntStream.of(ids)
        .mapToObj(
            id ->
                "{\"Endpoint\":\"m%s:%s\",\"Status\":{\"header\":{\"cluster_id\":%2$s,\"member_id\":%1$s},\"version\":\"3.5.30\",\"dbSize\":%2$s00000000,\"leader\":%s,\"raftIndex\":%2$s0000,\"raftAppliedIndex\":%2$s0000}}"
                    .formatted(id, cluster, ids[0]))
        .collect(Collectors.joining(",", "[", "]\n"));
  }

  @Test
  void membersOfTwoClustersAreNotComparedEvenIfTheirIdsAreEqual() throws Exception {
    assertThat(findings(diagnose(json(1, 1, 2, 3), json(9, 1, 2, 3))))
        .containsExactly("WARNING cluster-mismatch");
    assertThat(findings(diagnose(json(1, 1, 2), json(9, 3))))
        .containsExactly("CRITICAL cluster-mismatch");
  }

  @Test
  void anIdThatJqRoundedIsTheSameMember() throws Exception {
    String list =
        "{\"header\":{},\"members\":[{\"ID\":9009648721330349000,\"name\":\"b\",\"peerURLs\":[]}]}";

    assertThat(diagnose(list, row("x:2379", "7d08b3c6e1f2a459", true, 6, 9, "")).quorum())
        .isEqualTo(new Quorum(1, 1, 0, true));
  }

  @Test
  void aHealthyStatusAfterALogShowsThatTheClusterRecovered() throws Exception {
    String log = "2026-02-03 10:00:09.000000 W | etcdserver: alarm NOSPACE raised by peer b2\n";

    assertThat(diagnose(log + status("a1", 6, 900, "")).recovered()).isTrue();
    assertThat(diagnose(status("a1", 6, 900, "") + log).recovered()).isFalse();
    assertThat(diagnose(log, status("a1", 6, 900, "")).recovered()).isFalse();
    assertThat(diagnose(log + status("a1", 6, 900, NOSPACE)).recovered()).isFalse();
  }

  @Test
  void federatedMembersAtOneAddressAreToldApartByTheirIds() throws Exception {
    String page =
        """
        etcd_server_has_leader{instance="127.0.0.1:2381",node="%1$s"} %2$s
        etcd_server_id{instance="127.0.0.1:2381",node="%1$s",server_id="%1$s"} 1
        """;

    assertThat(diagnose(page.formatted("a1", 1) + page.formatted("b2", 0)).problems())
        .extracting(Problem::code, Problem::members)
        .containsExactly(tuple("no-leader", List.of("member b2")));
  }
}
