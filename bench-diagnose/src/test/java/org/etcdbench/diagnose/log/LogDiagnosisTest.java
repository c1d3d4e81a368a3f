package org.etcdbench.diagnose.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.diagnose.log.result.LogAnalysis;
import org.etcdbench.diagnose.log.result.LogCause;
import org.etcdbench.diagnose.log.result.LogCause.Kind;
import org.etcdbench.diagnose.log.result.LogCount;
import org.etcdbench.diagnose.log.result.LoggedRequest;
import org.etcdbench.diagnose.log.result.RequestGroup;
import org.etcdbench.diagnose.log.result.SlowRequest;
import org.etcdbench.diagnose.log.result.SlowRequest.Cost;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogDiagnosisTest {
  private static List<Kind> causes(LogAnalysis logs) {
    return logs.causes().stream().map(LogCause::kind).toList();
  }

  @Test
  void theLinesOfOneListAreOneExpensiveRequestWithAClient() throws Exception {
    String apply = Lines.largeList(5, "1.5s");
    String stats = Lines.stats(5.001, "1.501s", "Range", Lines.LIST, 2849, 13_000_000);

    for (LogAnalysis logs : List.of(Lines.analyze(apply, stats), Lines.analyze(stats, apply))) {
      assertThat(causes(logs)).containsExactly(Kind.LARGE_LISTS);
      assertThat(logs.count(LogCount.SLOW_APPLIES)).isEqualTo(1);
      assertThat(logs.requests().clients())
          .containsExactly(
              new RequestGroup("192.0.2.7", 1, 1, Duration.ofMillis(1501), 13_000_000));
    }
  }

  @Test
  void smallReadsDuringAListWaitedForItEvenIfTheyAreLoggedFirst() throws Exception {
    LogAnalysis logs =
        Lines.analyze(
            Lines.smallRead(4, "300ms"),
            Lines.smallRead(4.5, "300ms"),
            Lines.largeList(5, "2s"),
            Lines.smallRead(60, "300ms"));

    assertThat(logs.causes())
        .extracting(LogCause::kind, LogCause::held, LogCause::waitingRequests)
        .containsExactly(
            tuple(Kind.LARGE_LISTS, Duration.ofSeconds(2), 2L),
            tuple(Kind.UNEXPLAINED, Duration.ofMillis(300), 1L));
    assertThat(logs.requests().count(Cost.WAITING)).isEqualTo(3);
  }

  @Test
  void aListAndAHeartbeatDuringASlowSyncAreItsVictims() throws Exception {
    LogAnalysis logs =
        Lines.analyze(
            Lines.sync(5, "2s"),
            Lines.heartbeat(5, "b"),
            Lines.heartbeat(5.001, "c"),
            Lines.largeList(5.1, "1.5s"));

    assertThat(logs.causes())
        .extracting(LogCause::kind, LogCause::waitingRequests, LogCause::lateHeartbeats)
        .containsExactly(tuple(Kind.SLOW_DISK, 1L, 1L));
    assertThat(logs.requests().count(Cost.EXPENSIVE)).isZero();
  }

  @Test
  void aFollowersReadWaitedForTheLeadersDiskButNotForAnotherFollowers() throws Exception {
    byte[] follower = Lines.log(Lines.smallRead(5, "400ms"));

    assertThat(
            causes(
                Lines.analyze(follower, Lines.log(Lines.sync(5, "2s"), Lines.heartbeat(5, "b")))))
        .containsExactly(Kind.SLOW_DISK);
    assertThat(causes(Lines.analyze(follower, Lines.log(Lines.sync(5, "2s")))))
        .containsExactly(Kind.SLOW_DISK, Kind.UNEXPLAINED);
  }

  @Test
  void aListWhoseTraceShowsAWaitIsNotTheCause() throws Exception {
    String trace =
        Lines.trace(
            5,
            "1.5s",
            "/registry/pods/shop/",
            "agreement among raft nodes before linearized reading");
    String from37 = trace.replace("trace[1] range", "trace").replace("trace[1] ", "");

    for (String line : List.of(trace, from37)) {
      assertThat(causes(Lines.analyze(Lines.largeList(5, "1.5s"), line)))
          .containsExactly(Kind.UNEXPLAINED);
    }
  }

  @Test
  void aCountIsExpensiveOnlyIfTheLogShowsItsWork() throws Exception {
    String request = Lines.LIST + "count_only:true ";
    String count = Lines.read(5, "400ms", request, "range_response_count:0 size:9");

    assertThat(Lines.analyze(count).requests().count(Cost.UNCLEAR)).isEqualTo(1);
    assertThat(
            Lines.analyze(count, Lines.stats(5, "400ms", "Range", request, 12, 30))
                .requests()
                .count(Cost.WAITING))
        .isEqualTo(1);
    assertThat(
            Lines.analyze(count, Lines.stats(5, "400ms", "Range", request, 900_000, 30))
                .requests()
                .count(Cost.EXPENSIVE))
        .isEqualTo(1);
  }

  @Test
  void aPageHasTheKeysThatItReturnedAndNotThoseOfItsRange() throws Exception {
    String request = Lines.LIST + "limit:500 ";

    LogAnalysis logs =
        Lines.analyze(
            Lines.read(5, "400ms", request, "range_response_count:500 size:5000000"),
            Lines.stats(5, "400ms", "Range", request, 80_000, 5_000_000));

    assertThat(logs.requests().worst()).extracting(SlowRequest::keys).containsExactly(500L);
  }

  @Test
  void anOrdinaryCompactionIsACauseOnlyIfRequestsWereSlowDuringIt() throws Exception {
    String compaction = Lines.json(14, "finished scheduled compaction", "\"took\":\"9s\"");

    assertThat(causes(Lines.analyze(compaction))).isEmpty();
    assertThat(causes(Lines.analyze(Lines.smallRead(8, "200ms"), compaction)))
        .containsExactly(Kind.COMPACTION);
  }

  @Test
  void aFullQuotaComesFirstAndItsDisarmingIsNoError() throws Exception {
    LogAnalysis logs =
        Lines.analyze(
            Lines.sync(5, "9s"),
            Lines.json(9, "alarm raised", "\"alarm\":\"NOSPACE\""),
            Lines.json(99, "alarm disarmed", "\"alarm\":\"NOSPACE\""));

    assertThat(causes(logs)).containsExactly(Kind.QUOTA, Kind.SLOW_DISK);
    assertThat(logs.count(LogCount.QUOTA_ERRORS)).isEqualTo(1);
  }

  @Test
  void aTermCountsOnceForTheClusterAndOnlyIfItHadALeader() throws Exception {
    byte[] one =
        Lines.log(
            Lines.raft(5, "lost leader b2", 7),
            Lines.raft(6, "lost leader b2", 8),
            Lines.raft(8, "elected leader c3", 9));
    byte[] other = Lines.log(Lines.raft(8, "changed leader from b2 to c3", 9));

    LogAnalysis logs = Lines.analyze(one, other);

    assertThat(logs.leaderChanges()).isEqualTo(1);
    assertThat(logs.causes())
        .extracting(LogCause::kind, LogCause::member, LogCause::held, LogCause::events)
        .containsExactly(tuple(Kind.ELECTIONS, "m1", Duration.ofSeconds(4), 1L));
  }

  @Test
  void theElectionsOfAStartAndOfATransferAreNoCause() throws Exception {
    byte[] leader =
        Lines.log(
            Lines.json(0, "starting etcd server", ""),
            Lines.raft(1, "elected leader a1", 2),
            Lines.json(500, "a1 [term 2] starts to transfer leadership to b2", ""),
            Lines.raft(500, "elected leader b2", 3));
    byte[] follower =
        Lines.log(Lines.raft(500, "lost leader a1", 3), Lines.raft(500, "elected leader b2", 3));

    LogAnalysis logs = Lines.analyze(leader, follower);

    assertThat(logs.leaderChanges()).isEqualTo(2);
    assertThat(logs.causes()).isEmpty();
  }

  @Test
  void aWriteThatTimesOutAfterAnElectionWaitedForIt() throws Exception {
    LogAnalysis logs =
        Lines.analyze(
            Lines.raft(5, "changed leader from b2 to c3", 9),
            Lines.stats(11, "7s", "Put", "key:\"a\"", 0, 0));

    assertThat(logs.causes())
        .extracting(LogCause::kind, LogCause::waitingRequests)
        .containsExactly(tuple(Kind.ELECTIONS, 1L));
  }

  @Test
  void aLogThatEndsWithoutALeaderShowsIt() throws Exception {
    assertThat(Lines.analyze(Lines.raft(5, "lost leader b2", 7), Lines.campaign(65)).causes())
        .extracting(LogCause::kind, LogCause::held)
        .containsExactly(tuple(Kind.NO_LEADER, Duration.ofSeconds(61)));
  }

  @Test
  void anExcerptWithOnlyFailedCampaignsShowsThatThereIsNoLeader() throws Exception {
    assertThat(causes(Lines.analyze(Lines.campaign(1), Lines.campaign(2), Lines.campaign(3))))
        .containsExactly(Kind.NO_LEADER);
    assertThat(causes(Lines.analyze(Lines.raft(1, "lost leader b2", 7), Lines.campaign(2))))
        .isEmpty();
  }

  @Test
  void anOutageThatARestartEndsLastsUntilTheLastCampaignAndExplainsItsRequests() throws Exception {
    List<String> lines = new ArrayList<>(List.of(Lines.campaign(1), Lines.smallRead(10, "7s")));
    IntStream.rangeClosed(1, 30).forEach(i -> lines.add(Lines.campaign(30 * i)));
    lines.add(Lines.json(950, "starting etcd server", ""));
    lines.add(Lines.raft(952, "elected leader a1", 8));

    LogAnalysis logs = Lines.analyze(lines.toArray(String[]::new));

    assertThat(logs.causes())
        .extracting(LogCause::kind, LogCause::held, LogCause::waitingRequests)
        .containsExactly(tuple(Kind.NO_LEADER, Duration.ofMinutes(15), 1L));
  }

  @Test
  void campaignsThatAreHoursApartInAFilteredLogAreNoOutage() throws Exception {
    LogAnalysis logs =
        Lines.analyze(
            Lines.campaign(1),
            Lines.campaign(4000),
            Lines.campaign(8000),
            Lines.json(9000, "saved snapshot", ""));

    assertThat(causes(logs)).isEmpty();
  }

  @Test
  void aMemberThatWaitsForItsPeersToStartIsNoCause() throws Exception {
    LogAnalysis logs =
        Lines.analyze(
            Lines.json(0, "starting etcd server", ""),
            Lines.campaign(1),
            Lines.campaign(15),
            Lines.campaign(30),
            Lines.raft(30, "elected leader a1", 2));

    assertThat(causes(logs)).isEmpty();
  }

  @Test
  void aMemberThatFindsTheSameLeaderAgainDoesNotMeanThatTheClusterLostIt() throws Exception {
    LogAnalysis logs =
        Lines.analyze(
            Lines.json(0, "starting etcd server", ""),
            Lines.raft(1, "elected leader b2", 2),
            Lines.raft(500, "lost leader b2", 2),
            Lines.raft(502, "elected leader b2", 2));

    assertThat(logs.lostLeaders()).isZero();
    assertThat(causes(logs)).containsExactly(Kind.NO_LEADER);
  }

  @Test
  void anElectionInALogWithoutTimesHasNoDuration() throws Exception {
    LogAnalysis logs =
        Lines.analyze(
            "raft.node: a1 lost leader b2 at term 8", "raft.node: a1 elected leader c3 at term 8");

    assertThat(logs.causes())
        .extracting(LogCause::kind, LogCause::longest, LogCause::events)
        .containsExactly(tuple(Kind.ELECTIONS, Duration.ZERO, 1L));
  }

  @Test
  void readIndexDelaysAreReportedUnlessThereIsAnotherCause() throws Exception {
    String delay = Lines.json(5, "waiting for ReadIndex response took too long, retrying", "");

    assertThat(causes(Lines.analyze(delay))).containsExactly(Kind.UNEXPLAINED);
    assertThat(causes(Lines.analyze(delay, Lines.sync(5, "2s")))).containsExactly(Kind.SLOW_DISK);
  }

  @Test
  void aDefragmentationHasTheSameDurationInJsonAndInText() throws Exception {
    String text = "2025-03-05 10:00:0%s.000000 N | etcdserver/api/v3rpc: %s the storage backend%s";
    String read = Lines.smallRead(5, "2s");

    for (LogAnalysis logs :
        List.of(
            Lines.analyze(read, Lines.json(5, "defragmented", "\"took\":\"3s\"")),
            Lines.analyze(
                read, Lines.json(5, "finished defragmenting directory", "\"took\":\"3s\"")),
            Lines.analyze(
                text.formatted(2, "starting to defragment", "..."),
                text.formatted(5, "finished defragmenting", ""),
                read))) {
      assertThat(logs.causes())
          .extracting(LogCause::kind, LogCause::longest, LogCause::waitingRequests)
          .containsExactly(tuple(Kind.DEFRAGMENTATION, Duration.ofSeconds(3), 1L));
    }
  }

  @Test
  void aWarningKeepsItsErrorAndNeedsNoLevelInTheJournal() throws Exception {
    LogAnalysis logs =
        Lines.analyze(
            Lines.json(1, "failed to purge", "\"error\":\"permission denied\""),
            "Mar 05 10:00:02 cp1 etcd[9]: publish error: etcdserver: request timed out",
            "Mar 05 10:00:03 cp1 etcd[9]: ready to serve client requests");

    assertThat(logs.otherWarnings())
        .extracting(LogAnalysis.Warning::message)
        .containsExactly(
            "failed to purge: permission denied", "publish error: etcdserver: request timed out");
  }

  @Test
  void warningsWithoutACountAreListedWithErrorsFirst() throws Exception {
    LogAnalysis logs =
        Lines.analyze(
            Lines.json(1, "rejected 10.0.0.1", ""),
            Lines.json(2, "rejected 10.0.0.2", ""),
            Lines.json(3, "failed to save", "").replace("warn", "error"));

    assertThat(logs.otherWarnings())
        .containsExactly(
            new LogAnalysis.Warning("failed to save", true, 1, "failed to save", false, true),
            new LogAnalysis.Warning("rejected N", false, 2, "rejected 10.0.0.1", false, false));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "put:<key:\"/registry/example.org/widgets/a/b\" value_size:9 >|PUT|/registry/example.org/widgets/",
        "txn:<compare:<key:\"/registry/services/specs/a\" > success:<request_put:<key:\"x\" >> failure:<request_range:<key:\"a\" range_end:\"b\" >>>|TXN|/registry/services/specs/",
        "delete_range:{key:\"/app/jobs/1/\"  range_end:\"/app/jobs/10\"}|DELETE_RANGE|/app/jobs/",
        "delete_range:<key:\"user:17 range_end:\" >|DELETE|user",
        "lease_revoke:<id:00ff>|OTHER|(lease revoke)"
      })
  void requestsAreGroupedByTypeAndPrefix(String request, LoggedRequest.Type type, String prefix)
      throws Exception {
    assertThat(Lines.analyze(Lines.write(5, "1s", request)).requests().worst())
        .extracting(one -> one.request().type(), SlowRequest::prefix)
        .containsExactly(tuple(type, prefix));
  }

  @Test
  void aLateHeavyPrefixIsFoundAmongMorePrefixesThanAreKept() throws Exception {
    Stream<String> many =
        IntStream.range(0, 25_000)
            .mapToObj(i -> Lines.read(i, "200ms", "key:\"/t/" + i + "/k\"", "size:1"));

    LogAnalysis logs =
        Lines.analyze(
            Stream.concat(many, Stream.of(Lines.largeList(25_001, "2s"))).toArray(String[]::new));

    assertThat(logs.requests().count()).isEqualTo(25_001);
    assertThat(logs.requests().prefixes())
        .extracting(RequestGroup::name)
        .startsWith("(others)", "/registry/pods/");
    assertThat(Objects.requireNonNull(logs.timeline()).intervals()).hasSizeLessThanOrEqualTo(241);
    assertThat(
            logs.timeline().intervals().stream()
                .mapToLong(one -> one.count(LogCount.SLOW_APPLIES))
                .sum())
        .isEqualTo(25_001);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {range_begin:/a/; range_end:/a0; response_count:5000; } | 120ms | [LARGE_LISTS]
          {range_begin:/a/b; range_end:; response_count:1; }      | 2s    | [UNEXPLAINED]
          {key:/a/b; req_size:9; }                                | 2s    | [UNEXPLAINED]
          {read_only:false; response_revision:7; }                | 2s    | [UNEXPLAINED]
          {readStateIndex:7; appliedIndex:7; }                    | 2s    | [UNEXPLAINED]
          {read_only:false; response_revision:7; }                | 120ms | []
          """)
  void aSlowTraceCountsUnlessAWarningStandsBesideIt(String detail, String took, String expected)
      throws Exception {
    String trace =
        Lines.leveled(
            "info", 10, "trace", "\"detail\":\"%s\",\"duration\":\"%s\"".formatted(detail, took));
    String warning = Lines.smallRead(10, took);

    assertThat(causes(Lines.analyze(trace))).hasToString(expected);
    assertThat(Lines.analyze(trace, warning).requests().count()).isOne();
    assertThat(Lines.analyze(warning, trace).requests().count()).isOne();
  }

  @ParameterizedTest
  @CsvSource({"2, COMPACTION", "200, UNEXPLAINED"})
  void aCompactionWithoutAnEndExplainsOnlyTheDelaysSoonAfterItsStart(int sec, Kind expected)
      throws Exception {
    assertThat(
            causes(Lines.analyze(Lines.info(0, "compact tree index"), Lines.smallRead(sec, "1s"))))
        .containsExactly(expected);
  }
}
