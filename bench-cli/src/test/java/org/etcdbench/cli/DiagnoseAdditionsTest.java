package org.etcdbench.cli;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Failed and successful member additions, and the errors of commands in a transcript. */
class DiagnoseAdditionsTest {
  private static final Path INCIDENTS =
      Repo.root().resolve("bench-cli/src/test/resources/incidents");
  private static final String VOTER = "a1, started, m1, http://a:2380, http://a:2379, false";
  private static final String RETRY =
      "{\"level\":\"warn\",\"ts\":\"2026-03-04T10:00:00.1Z\",\"logger\":\"etcd-client\",\"caller\":\"v3/retry_interceptor.go:63\",\"msg\":\"retrying of unary invoker failed\",\"target\":\"a:2379\",\"error\":\"%s\"}";
  private static final String NOT_IN_SYNC =
      "etcdserver: can only promote a learner member which is in sync with leader";
  private static final String FULL = "etcdserver: mvcc: database space exceeded";
  private static final String JOIN =
      "error execution phase control-plane-join/etcd: error creating local etcd static pod manifest file: ";

  /** The parts of which the tests make transcripts. */
  private static final Map<String, String> PARTS =
      Map.ofEntries(
          entry("full", "$ etcdctl put a 1\nError: " + FULL),
          entry("full-retry", RETRY.formatted(FULL)),
          entry("limit", "Error: etcdserver: too many learner members in cluster"),
          entry("unhealthy", "Error: etcdserver: unhealthy cluster"),
          entry("in-use", "Error: etcdserver: Peer URLs already exists"),
          entry("behind", "Error: " + NOT_IN_SYNC),
          entry("timeout", "$ etcdctl put a 1\nError: context deadline exceeded"),
          entry("list", "$ etcdctl member list\n" + VOTER),
          entry("with-learner", "b2, started, m2, http://b:2380, http://b:2379, true"),
          entry("with-voter", "c3, started, m3, http://c:2380, http://c:2379, false"),
          entry("with-unstarted-learner", "b2, unstarted, , http://b:2380, , true"),
          entry("with-unstarted", "b2, unstarted, , http://b:2380, , false"),
          entry(
              "status",
              "$ etcdctl endpoint status\nhttp://a:2379, a1, 3.5.30, 20 MB, true, false, 4, 90, 90, "),
          entry(
              "leaderless",
              "$ etcdctl endpoint status\nhttp://a:2379, a1, 3.5.30, 20 MB, false, false, 4, 90, 90, etcdserver: no leader"),
          entry(
              "health",
              "$ etcdctl endpoint health\nhttp://a:2379 is healthy: successfully committed proposal: took = 2ms"),
          entry("no-alarms", "$ etcdctl alarm list"),
          entry("defrag", "$ etcdctl defrag\nFinished defragmenting etcd member[http://a:2379]"),
          entry("disarm", "$ etcdctl alarm disarm\nmemberID:161 alarm:NOSPACE"),
          entry(
              "add", "$ etcdctl member add m2\nMember b2 added to cluster c1\n\nETCD_NAME=\"m2\""),
          entry("add-learner", "$ etcdctl member add m2 --learner\nMember b2 added to cluster c1"),
          entry("add-learner-3.6", "Member b2 added as learner to cluster c1"),
          entry("add-json", "{\"member\":{\"ID\":178,\"peerURLs\":[\"http://b:2380\"]}}"),
          entry("other-pod", "$ kubectl exec etcd-2 -- etcdctl member promote b2"),
          entry("promote", "Member b2 promoted in cluster c1"),
          entry("remove", "Member b2 removed from cluster c1"),
          entry("retry-add", RETRY.formatted("etcdserver: unhealthy cluster")),
          entry(
              "announced", "[etcd] Announced new etcd member joining to the existing etcd cluster"),
          entry("retry-promote", RETRY.formatted(NOT_IN_SYNC)),
          entry(
              "waiting",
              "[etcd] Waiting for the new etcd member to join the cluster. This can take up to 40s"),
          entry("join-timeout", JOIN + "timeout waiting for etcd cluster to be available"),
          entry("join-unstarted", "error: " + JOIN + "the etcd member b2b2b2b2b2b2 is not started"),
          entry(
              "join-check",
              "error execution phase check-etcd: etcd cluster is not healthy: context deadline exceeded"));

  @TempDir private Path directory;

  private String transcript(String parts) throws IOException {
    return Files.write(
            directory.resolve("input.txt"), Stream.of(parts.split(" ")).map(PARTS::get).toList())
        .toString();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          full                            | 15 | quota      | alarm disarm
          full list                       | 15 | quota      | alarm disarm
          full-retry list                 | 15 | quota      | alarm disarm
          full health                     | 15 | quota      | alarm disarm
          list status full                | 15 | quota      | alarm disarm
          limit list with-learner status  | 14 | membership | too many learner
          list limit                      | 14 | membership | too many learner
          unhealthy list status           | 14 | membership | endpoint health
          in-use                          | 14 | membership | Peer URLs
          add-learner behind              | 14 | membership | member promote
          add timeout                     | 14 | membership | b2
          add leaderless                  | 15 | membership | b2
          add list with-unstarted leaderless             | 15 | membership | b2
          retry-add                       | 14 | membership | endpoint health
          announced retry-promote         | 14 | membership | member promote
          announced waiting join-timeout  | 14 | membership | --initial-cluster-state
          announced join-unstarted        | 14 | membership | (b2b2b2b2b2b2)
          join-check                      | 14 | membership | endpoint health
          """)
  void anErrorStandsIfNoLaterOutputCouldShowItsEnd(
      String parts, int exitCode, String code, String detail) throws IOException {
    String file = transcript(parts);
    JsonNode first = DiagnoseCommandTest.json(file).at("/problems/0");

    assertThat(first.path("code").asText()).isEqualTo(code);
    assertThat(first.toString()).contains(detail);
    assertThat(CliRun.runBare("diagnose", file, "--fail-on", "warning").code()).isEqualTo(exitCode);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "full status",
        "full no-alarms",
        "full-retry full defrag disarm",
        "limit promote",
        "behind other-pod promote",
        "full other-pod status",
        "limit list",
        "unhealthy add",
        "unhealthy add-json",
        "add-learner behind promote",
        "add-learner behind remove",
        "add-learner list with-voter with-unstarted-learner promote",
        "add timeout remove",
        "timeout add",
        "retry-add announced retry-promote waiting"
      })
  void anErrorEndsWithOutputThatWouldShowIt(String parts) throws IOException {
    assertThat(
            DiagnoseCommandTest.json(transcript(parts), "--fail-on", "warning")
                .path("unrecognized"))
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"timeout list", "add-learner timeout", "add-learner-3.6 timeout"})
  void aTimeoutWithoutAKnownCauseLeadsTheAnswer(String parts) throws IOException {
    assertThat(DiagnoseCommandTest.json(transcript(parts)).path("headline").asText())
        .contains("context deadline exceeded");
  }

  @Test
  void aVoterThatCostTheQuorumRanksBeforeItsConsequences() throws IOException {
    JsonNode json =
        DiagnoseCommandTest.json(Repo.root().resolve("docs/examples/added-voter.log").toString());

    assertThat(json.path("status").asText()).isEqualTo("critical");
    assertThat(json.path("headline").asText())
        .contains("5cfce7c9967d6707", "http://127.0.0.1:43919");
    assertThat(json.path("problems").findValuesAsText("code"))
        .startsWith("membership", "no-leader", "peers");
    assertThat(json.findValuesAsText("advice")).noneMatch(advice -> advice.contains("network"));
  }

  @Test
  void aHealthyScaleOutWithRefusalsIsQuiet() throws IOException {
    String log = INCIDENTS.resolve("healthy-scale-out.log").toString();

    assertThat(DiagnoseCommandTest.json(log, "--fail-on", "warning").path("unrecognized"))
        .isEmpty();
  }

  @Test
  void theConfirmationOfEtcdctlEndsTheRefusalsInALogBeforeIt() throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("input.txt"),
            Files.readString(INCIDENTS.resolve("add-refused.log")) + PARTS.get("add"));

    assertThat(DiagnoseCommandTest.json(file.toString()).path("problems")).isEmpty();
  }
}
