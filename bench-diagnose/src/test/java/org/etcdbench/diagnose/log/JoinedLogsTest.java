package org.etcdbench.diagnose.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.etcdbench.diagnose.log.Lines.analyze;
import static org.etcdbench.diagnose.log.Lines.info;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.etcdbench.core.observe.log.LogEntry;
import org.etcdbench.diagnose.log.result.LogAnalysis;
import org.etcdbench.diagnose.log.result.LogCause;
import org.etcdbench.diagnose.log.result.LogCause.Kind;
import org.etcdbench.diagnose.log.result.LogFault;
import org.etcdbench.diagnose.log.result.LoggedMember;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The lines of several members in one log. */
class JoinedLogsTest {
  private static String lost(double sec, String id) {
    return info(sec, "raft.node: " + id + " lost leader a1 at term 8");
  }

  private static String elected(double sec, String id, int term) {
    return info(sec, "raft.node: " + id + " elected leader b2 at term " + term);
  }

  private static String of(String id, double sec, String message, String fields) {
    return Lines.leveled("info", sec, message, "\"local-member-id\":\"" + id + "\"" + fields);
  }

  private static List<Kind> causes(LogAnalysis logs) {
    return logs.causes().stream().map(LogCause::kind).toList();
  }

  private static List<String> faults(LogAnalysis logs) {
    return logs.faults().stream().map(LogFault::code).toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          raft.node: b2 changed leader from a1 to c3 at term 8 |                      | b2
          b2 [term: 7] received a MsgVote message from a1      |                      | b2
          b2 is starting a new election at term 7              |                      | b2
          newRaft b2 [peers: [a1,b2], term: 7]                 |                      | b2
          restarting member b2 in cluster c3 at commit index 9 |                      | b2
          lost TCP streaming connection with remote peer       | b2                   | b2
          Current member isn't a leader                        | 10276657743932975437 | 8e9e05c52164694d
          recovered/added member from store                    | 0                    | ''
          added member a1 [http://192.0.2.1:2380] to cluster   |                      | ''
          peer a1 became active                                |                      | ''
          """)
  void onlyTheIdOfTheWriterNamesAMember(String message, String field, String id) {
    Map<String, String> fields = new HashMap<>(Map.of("msg", message, "remote-peer-id", "a1"));
    fields.computeIfAbsent("local-member-id", name -> field);

    assertThat(WriterIds.in(LogEntry.own(null, fields, false))).isEqualTo(id);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"level\":\"info\",\"ts\":\"2025-03-05T10:00:0%sZ\",\"logger\":\"raft\",\"msg\":\"%s\"}",
        "raft2025/03/05 10:00:0%s INFO: %s",
        "2025-03-05 10:00:0%s.000001 I | raft: %s",
        "Mar  5 10:00:0%s node etcd[12]: %s"
      })
  void anElectionIsNoOutageInAnyFormatOrOrder(String format) throws Exception {
    String firstLost = format.formatted(2, "raft.node: b2 lost leader a1 at term 8");
    String firstFound = format.formatted(2, "raft.node: b2 elected leader b2 at term 8");
    String otherLost = format.formatted(3, "raft.node: c3 lost leader a1 at term 8");
    String otherFound = format.formatted(3, "raft.node: c3 elected leader b2 at term 8");

    for (LogAnalysis logs :
        List.of(
            analyze(firstLost, firstFound, otherLost, otherFound),
            analyze(otherLost, otherFound, firstLost, firstFound))) {
      assertThat(causes(logs)).containsExactly(Kind.ELECTIONS);
      assertThat(logs.lostLeaders()).isEqualTo(1);
    }
  }

  @Test
  void goremanNamesTheMemberOfEachLine() throws Exception {
    LogAnalysis logs =
        analyze("10:00:01  etcd1 | " + Lines.sync(1, "2s"), "10:00:02 etcd22 | " + Lines.ready(2));

    assertThat(logs.members()).extracting(LoggedMember::name).containsExactly("etcd1", "etcd22");
  }

  @Test
  void anotherMembersLeaderDoesNotEndAnOutage() throws Exception {
    LogAnalysis logs =
        analyze(lost(0, "c3"), lost(0.1, "b2"), elected(0.2, "b2", 8), elected(30, "c3", 8));

    assertThat(logs.causes())
        .filteredOn(cause -> cause.kind() == Kind.NO_LEADER)
        .extracting(LogCause::longest)
        .containsExactly(Duration.ofSeconds(31));
  }

  @Test
  void anOutageLastsToTheEndIfNoMemberFindsALeader() throws Exception {
    LogAnalysis logs =
        analyze(
            elected(0, "a1", 7), lost(5, "c3"), of("b2", 6, "saved snapshot", ""), info(35, "x"));

    assertThat(causes(logs)).contains(Kind.NO_LEADER);
  }

  @Test
  void anExcerptThatEndsDuringAnElectionIsNoOutage() throws Exception {
    assertThat(causes(analyze(lost(0, "c3"), lost(0.1, "b2"), elected(1, "b2", 8), info(60, "x"))))
        .containsExactly(Kind.ELECTIONS);
  }

  @Test
  void linesWithoutAnIdDoNotProlongAnElectionThatAnotherMemberSawEnd() throws Exception {
    LogAnalysis logs =
        analyze(
            lost(0, "c3"), elected(1, "b2", 8), of("c3", 2, "saved snapshot", ""), info(200, "x"));

    assertThat(causes(logs)).containsExactly(Kind.ELECTIONS);
  }

  @Test
  void aReplacedMemberStaysOneAndItsOldIdHasNoOutage() throws Exception {
    LogAnalysis logs =
        analyze(
            lost(0, "c3"),
            Lines.leveled("fatal", 1, "failed", ""),
            info(300, "configuring peer listeners"),
            info(301, "newRaft d4 [peers: [], term: 0]"),
            elected(302, "d4", 8),
            Lines.ready(303));

    assertThat(logs.members()).hasSize(1);
    assertThat(logs.causes()).isEmpty();
    assertThat(logs.faults()).extracting(LogFault::over).containsExactly(true);
  }

  @Test
  void aCrashIsNotOverIfTheMemberThatServesMayBeAnother() throws Exception {
    LogAnalysis logs =
        analyze(
            of("c3", 0, "saved snapshot", ""),
            Lines.leveled("fatal", 1, "failed", ""),
            of("b2", 9, "published local member to cluster through raft", ""));

    assertThat(faults(logs)).containsExactly("crash", "mixed-logs");
    assertThat(logs.faults().get(0).over()).isFalse();
  }

  @Test
  void aMemberKeepsItsLinesIfAMergedLogIsOutOfOrder() throws Exception {
    LogAnalysis logs =
        analyze(
            lost(1, "b2"),
            lost(0.9, "c3"),
            elected(1.1, "b2", 8),
            elected(1.2, "c3", 8),
            info(60, "x"));

    assertThat(causes(logs)).containsExactly(Kind.ELECTIONS);
    assertThat(faults(logs)).containsExactly("mixed-logs");
  }

  @Test
  void anAdditionCountsIfTwoMembersLogItAtOnceAndAThirdIsStarting() throws Exception {
    String added = ",\"added-peer-id\":\"d4\"";
    LogAnalysis logs =
        analyze(
            info(0, "newRaft c3 [peers: [], term: 7]"),
            of("a1", 1, "added member", added),
            of("b2", 1.01, "added member", added),
            Lines.json(9, "prober detected unhealthy status", "\"remote-peer-id\":\"d4\""));

    assertThat(faults(logs)).contains("membership");
  }

  @Test
  void aRemovalIsFinishedIfAnotherMemberInTheLogConfirmsIt() throws Exception {
    String error = "\"error\":\"the member has been permanently removed from the cluster\"";
    LogAnalysis logs =
        analyze(
            of("c3", 0, "saved snapshot", ""),
            of("a1", 1, "removed member", ",\"removed-remote-peer-id\":\"c3\""),
            Lines.json(1.1, "server error", error));

    assertThat(faults(logs)).contains("resolved").doesNotContain("membership-rejected");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void thousandsOfIdsAreAnalyzedAsAtMostAHundredMembers(boolean timeGoesBack) throws Exception {
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < 3000; i++) {
      String id = Integer.toHexString(0x1000 + i);
      double sec = timeGoesBack ? 0.1 : i;
      lines.add(lost(sec, id));
      lines.add(elected(sec + 0.5, id, 8));
    }

    LogAnalysis logs = analyze(lines.toArray(String[]::new));

    assertThat(logs.members()).hasSize(timeGoesBack ? LogAnalyzer.MAX_MEMBERS : 1);
    assertThat(causes(logs)).containsExactly(Kind.ELECTIONS);
  }
}
