package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.etcdbench.cli.Diagnoses.line;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clusters with no ID in common are judged separately. */
class DiagnoseClustersTest {
  private static final HealthyOutputs MAIN = new HealthyOutputs("main", 900);
  private static final HealthyOutputs EVENTS = new HealthyOutputs("events", 2);
  private static final String TIMEOUT = "Error: etcdserver: request timed out\n";
  private static final String FULL = "Error: etcdserver: mvcc: database space exceeded\n";

  @TempDir private Path directory;

  private JsonNode json(String... files) throws IOException {
    return Diagnoses.json(directory, files);
  }

  /** The severity, code and clusters of each problem. */
  private String problems(String... files) throws IOException {
    return json(files)
        .path("problems")
        .valueStream()
        .map(
            one ->
                one.path("severity").asText()
                    + " "
                    + one.path("code").asText()
                    + one.path("clusters")
                        .valueStream()
                        .map(name -> " in " + name.asText())
                        .collect(Collectors.joining()))
        .collect(Collectors.joining(", "));
  }

  private List<String> clusters(String... files) throws IOException {
    return json(files).path("clusters").findValuesAsText("name");
  }

  private static String withAlarm(String status) {
    return status.replace(", \n", ", alarm:NOSPACE\n");
  }

  private static String down(HealthyOutputs cluster, int member) {
    return "Failed to get the status of endpoint "
        + cluster.url(member)
        + " (context deadline exceeded)\n";
  }

  @ParameterizedTest
  @CsvSource({
    "docs/examples/two-clusters.txt, 'critical quota in main-1, warning near-quota in main-1', 15",
    "bench-cli/src/test/resources/incidents/two-healthy-clusters.txt, '', 0"
  })
  void theMainAndEventsClustersOfKubernetesStayTwo(String name, String problems, int exitCode)
      throws IOException {
    Path file = Repo.root().resolve(name);
    String text = Files.readString(file);
    JsonNode json = json(text);

    assertThat(problems(text)).isEqualTo(problems);
    assertThat(json.path("clusters").findValuesAsText("name"))
        .containsExactly("main-1", "events-1");
    assertThat(json.findValuesAsText("voters")).containsExactly("3", "3", "3");
    assertThat(CliRun.runBare("diagnose", file.toString(), "--fail-on", "warning").code())
        .isEqualTo(exitCode);
  }

  @Test
  void aProblemNamesItsClusterInAnyOrderAndInSeparateFiles() throws IOException {
    String full = withAlarm(MAIN.transcript());
    String expected = "critical quota in main-1";

    assertThat(problems(EVENTS.transcript() + full)).isEqualTo(expected);
    assertThat(problems(full + EVENTS.transcript())).isEqualTo(expected);
    assertThat(problems(full, EVENTS.transcript())).isEqualTo(expected);
    assertThat(problems(full + withAlarm(EVENTS.transcript())))
        .isEqualTo(expected + " in events-1");
    assertThat(json(full + EVENTS.transcript()).path("headline").asText())
        .contains("main-1", "events-1");
  }

  @Test
  void plainLinesWithoutPromptsAreTwoClustersIfTextSeparatesThem() throws IOException {
    assertThat(clusters(MAIN.list() + "\nand for events:\n" + EVENTS.list())).hasSize(2);
    assertThat(problems(MAIN.status() + "\n" + EVENTS.status())).isEmpty();
    assertThat(problems(MAIN.status() + EVENTS.status())).startsWith("critical cluster-mismatch");
    assertThat(clusters(MAIN.list().replace("\n", "\n\n"))).isEmpty();
  }

  @Test
  void clustersWhoseMembersHaveTheSameNamesAreNamedById() throws IOException {
    HealthyOutputs twin = new HealthyOutputs("main", 3);

    assertThat(clusters(MAIN.transcript() + twin.transcript()))
        .containsExactly("member " + MAIN.id(1), "member " + twin.id(1));
  }

  @Test
  void theQuorumIsThatOfTheWeakestCluster() throws IOException {
    String degraded = EVENTS.status().replaceFirst(EVENTS.url(3) + ".*\n", "");
    String text = MAIN.transcript() + EVENTS.list() + down(EVENTS, 3) + degraded;

    assertThat(problems(text)).isEqualTo("warning member-down in events-1");
    assertThat(json(text).at("/quorum/furtherFailures").numberValue()).isEqualTo(0);
    assertThat(json(text).at("/clusters/0/quorum/furtherFailures").numberValue()).isEqualTo(1);
  }

  @Test
  void aClusterWhoseMembersWereAllReplacedStaysOne() throws IOException {
    List<HealthyOutputs> steps =
        IntStream.rangeClosed(1, 4)
            .mapToObj(i -> new HealthyOutputs("main", 900, i, 3, 1000))
            .toList();
    HealthyOutputs last = steps.get(3);
    String full = withAlarm(steps.get(0).transcript());
    String changes =
        IntStream.rangeClosed(1, 3)
            .mapToObj(
                i ->
                    "Member %s added to cluster %s\nMember %s removed from cluster %2$s\n"
                        .formatted(MAIN.id(i + 3), MAIN.clusterId(), MAIN.id(i)))
            .collect(Collectors.joining());
    String lists =
        steps.stream()
            .map(one -> one.command("member list") + one.list())
            .collect(Collectors.joining());

    for (String between : List.of(changes, lists, steps.get(0).listJson() + last.listJson())) {
      assertThat(problems(full + between + last.transcript()))
          .as(between)
          .isEqualTo("note resolved");
      assertThat(clusters(full + between + last.transcript())).isEmpty();
    }
  }

  @Test
  void anEmptyListOfAlarmsCountsForTheClusterThatWasAsked() throws IOException {
    String both = withAlarm(MAIN.transcript()) + EVENTS.transcript();
    String exported = "$ export ETCDCTL_ENDPOINTS=%s\n$ etcdctl alarm list\n";
    String onPod = "$ kubectl exec etcd-%s -- etcdctl alarm list\n";

    for (String other :
        List.of(
            EVENTS.command("alarm list"),
            exported.formatted(EVENTS.url(2)),
            onPod.formatted("events-2"),
            "$ ee alarm list\n")) {
      assertThat(problems(both + other)).as(other).isEqualTo("critical quota in main-1");
    }
    for (String own :
        List.of(
            MAIN.command("alarm list"),
            exported.formatted(MAIN.url(2)),
            onPod.formatted("main-2"))) {
      assertThat(problems(both + own)).as(own).isEqualTo("note resolved in main-1");
    }
  }

  @Test
  void anEmptyListOfAlarmsBetweenTwoClustersClearsNothing() throws IOException {
    String text = withAlarm(MAIN.transcript()) + EVENTS.command("alarm list") + EVENTS.transcript();

    assertThat(problems(text.replaceAll("--endpoints \\S+", "--endpoints \\$URL")))
        .isEqualTo("critical quota in main-1");
  }

  @Test
  void aFailedCommandIsEndedOnlyInItsOwnCluster() throws IOException {
    String lists = MAIN.transcript() + EVENTS.transcript();
    String failed = MAIN.command("put a 1") + TIMEOUT;
    String other = EVENTS.command("put a 1") + "OK\n";
    String own = MAIN.command("put a 1").replace(MAIN.url(1), MAIN.url(2)) + "OK\n";

    assertThat(problems(lists + failed + other)).isEqualTo("warning failed-requests in main-1");
    assertThat(problems(failed + other + lists)).isEqualTo("warning failed-requests in main-1");
    assertThat(problems(lists + failed + other + own)).isEqualTo("note resolved in main-1");
    assertThat(problems(failed + other + own + lists)).isEqualTo("note resolved in main-1");
    assertThat(problems(failed + own + MAIN.transcript())).isEqualTo("note resolved");
    assertThat(problems(failed + other)).isEqualTo("warning failed-requests");
  }

  @Test
  void aFullDatabaseInAnErrorIsClearedOnlyByItsOwnCluster() throws IOException {
    String failed = MAIN.command("put a 1") + FULL;

    assertThat(problems(failed + EVENTS.transcript())).isEqualTo("critical quota");
    assertThat(problems(failed + MAIN.transcript())).isEmpty();
  }

  @Test
  void aFaultInALogIsEndedOnlyByTheClusterOfItsMember() throws IOException {
    String crash =
        line(0, "info", "starting etcd server", "'local-member-id':'" + MAIN.id(2) + "'")
            + "panic: invalid database\n";

    assertThat(problems(crash + MAIN.transcript())).isEqualTo("warning damaged-data");
    assertThat(problems(crash + EVENTS.transcript())).isEqualTo("critical damaged-data");
    assertThat(problems(MAIN.transcript() + crash + EVENTS.transcript()))
        .isEqualTo("critical damaged-data in main-1");
    assertThat(problems(EVENTS.transcript() + crash + MAIN.transcript()))
        .isEqualTo("warning damaged-data in main-1");
  }

  @Test
  void aMemberThatNoListHasKeepsItsProblemUnlessItWasRemoved() throws IOException {
    String full = withAlarm(MAIN.status().lines().findFirst().orElseThrow() + "\n");
    String removal = "Member %s removed from cluster %s\n".formatted(MAIN.id(1), MAIN.clusterId());

    assertThat(problems(full + EVENTS.transcript())).isEqualTo("critical quota");
    assertThat(
            problems(full + removal + new HealthyOutputs("main", 900, 2, 3, 900_100).transcript()))
        .isEqualTo("note resolved");
  }

  @Test
  void membersThatAreDownBelongToTheStatusBesideThem() throws IOException {
    String status =
        down(MAIN, 5)
            + down(MAIN, 6)
            + down(MAIN, 7)
            + new HealthyOutputs("main", 900, 1, 4, 9).status();

    assertThat(problems(status)).isEqualTo("warning member-down");
    assertThat(json(status).at("/quorum/voters").asInt()).isEqualTo(7);
  }

  @Test
  void databaseSizesInMetricsAreComparedOnlyWithinACluster() throws IOException {
    String large = MAIN.metrics(900_000_000);

    assertThat(problems(large, EVENTS.metrics(20_000_000))).isEmpty();
    assertThat(problems(large, new HealthyOutputs("main", 900, 2, 3, 9).metrics(20_000_000)))
        .isEqualTo("warning unequal-sizes");
  }
}
