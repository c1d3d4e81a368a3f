package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.etcdbench.cli.DiagnoseCommandTest.json;
import static org.etcdbench.cli.DiagnoseEvidenceTest.findings;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code diagnose} on the output and files of etcd 3.6.14 and 3.7.1, which CI cannot install. */
class RecordedOutputTest {
  private static final List<String> VERSIONS = List.of("3.6.14", "3.7.1");

  private static String path(String directory, String name) {
    return Repo.root()
        .resolve("bench-cli/src/test/resources/recorded")
        .resolve(directory)
        .resolve(name)
        .toString();
  }

  private static List<String> problems(JsonNode json) {
    return json.path("problems")
        .valueStream()
        .map(one -> one.path("severity").asText() + " " + one.path("code").asText())
        .toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "status-table.txt",
        "health-table.txt",
        "hashkv-table.txt",
        "status.json",
        "hashkv.json"
      })
  void threeHealthyMembersHaveNoProblem(String name) throws IOException {
    for (String version : VERSIONS) {
      JsonNode json = json(path(version, name));

      assertThat(problems(json)).as(version).isEmpty();
      assertThat(json.path("checked"))
          .as(version)
          .anyMatch(fact -> fact.asText().contains("3 members"));
    }
  }

  @ParameterizedTest
  @FieldSource("VERSIONS")
  void threeListedMembersWithAStatusSurviveOneFailure(String version) throws IOException {
    String list = path(version, "members-table.txt");
    JsonNode json = json(list, path(version, "status-table.txt"));

    assertThat(problems(json(list))).isEmpty();
    assertThat(problems(json)).isEmpty();
    assertThat(json.at("/quorum/up").asInt()).isEqualTo(3);
    assertThat(json.at("/quorum/furtherFailures").asInt()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"3.6.14, health-refused.txt", "3.7.1, status-refused.txt"})
  void aMemberThatRefusesConnectionsIsDownWithThatReason(String version, String name)
      throws IOException {
    JsonNode json = json(path(version, name));

    assertThat(findings(json)).containsExactly("warning member-down http://127.0.0.1:31630");
    assertThat(json.at("/problems/0/evidence/0").asText()).contains("connection refused");
  }

  @Test
  void aLearnerThatRefusesAHealthCheckIsNoProblem() throws IOException {
    assertThat(problems(json(path("3.7.1", "health-learner.txt")))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"status-nospace.txt", "status-nospace-table.txt", "alarm-list.txt"})
  void theNoSpaceAlarmIsCritical(String name) throws IOException {
    for (String version : VERSIONS) {
      assertThat(problems(json(path(version, name)))).as(version).startsWith("critical quota");
    }
  }

  @Test
  void theMetricsOfAFullMemberAreOverItsQuota() throws IOException {
    JsonNode json = json(path("3.6.14", "metrics-nospace.txt"));

    assertThat(problems(json)).startsWith("critical near-quota");
    assertThat(json.at("/problems/0/observations/0/signal").asText()).isEqualTo("quota-share");
    assertThat(json.at("/problems/0/observations/0/value").asDouble()).isGreaterThan(1);
  }

  @Test
  void twoDumpsShowALaggingWatcherAndASlowDisk() throws IOException {
    assertThat(
            problems(
                json(
                    Repo.root().resolve("docs/examples/before.metrics").toString(),
                    Repo.root().resolve("docs/examples/after.metrics").toString(),
                    "--interval",
                    "20s")))
        .startsWith("warning lagging-watcher", "warning slow-disk");
  }

  @ParameterizedTest
  @FieldSource("VERSIONS")
  void countsTheKeysRevisionsAndLeasesOfASnapshot(String version) throws IOException {
    JsonNode json = json(path(version, "snapshot.db"));

    assertThat(problems(json)).isEmpty();
    assertThat(json.at("/snapshots/0/checksum").asText()).isEqualTo("verified");
    assertThat(List.of("keys", "oldRevisions", "leases/count", "revision"))
        .map(field -> json.at("/snapshots/0/" + field).asInt())
        .containsExactly(2, 3, 1, 6);
  }

  @ParameterizedTest
  @ValueSource(strings = {"zstd.zip", "xz.zip"})
  void anEntryWithAnUnknownCompressionIsNamedAndTheNextIsRead(String name) throws IOException {
    JsonNode json = json(path("archives", name));

    assertThat(json.path("notChecked").findValuesAsText("what"))
        .filteredOn(what -> what.contains(name))
        .singleElement()
        .asString()
        .endsWith("node1/etcd.log");
    assertThat(json.path("inputs")).singleElement().asString().contains("node1/status.txt");
  }
}
