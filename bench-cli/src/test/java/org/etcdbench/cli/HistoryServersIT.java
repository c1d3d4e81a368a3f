package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.etcdbench.cli.DiagnoseEvidenceTest.findings;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.Await;
import org.etcdbench.testing.FreePorts;
import org.etcdbench.testing.contract.JsonContract;
import org.etcdbench.testing.tier.Components;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Generated histories with known faults, in Debian's Prometheus and VictoriaMetrics. */
@SystemTest
class HistoryServersIT {
  private static final Duration POLL = Duration.ofMillis(500);

  /** Both servers keep two weeks or more. The seconds make it no multiple of a step. */
  private final Instant end =
      Time.SYSTEM.now().truncatedTo(ChronoUnit.HOURS).minusSeconds(7200 - 7);

  private final String address = "127.0.0.1:" + FreePorts.next();
  private final List<Process> processes = new ArrayList<>();

  @TempDir private Path directory;

  HistoryServersIT() throws IOException {}

  @AfterEach
  void stopServers() throws InterruptedException {
    for (Process process : processes) {
      process.destroyForcibly().waitFor();
    }
  }

  private Process start(String program, String arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of(Components.program(program).toString()));
    command.addAll(List.of(arguments.split(" ", -1)));
    processes.add(
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve(program + ".log").toFile())
            .start());
    return processes.get(processes.size() - 1);
  }

  @Test
  void prometheusShowsEachFault() throws Exception {
    new GeneratedHistory(end).write(directory.resolve("history.txt"), true);
    Files.writeString(directory.resolve("prometheus.yml"), "{}");
    assertThat(start("promtool", "tsdb create-blocks-from openmetrics history.txt data").waitFor())
        .isZero();
    start(
        "prometheus",
        "--config.file prometheus.yml --storage.tsdb.path data --web.listen-address " + address);

    checkAllJobs();
  }

  @Test
  void victoriaMetricsShowsEachFault() throws Exception {
    Path history = new GeneratedHistory(end).write(directory.resolve("history.txt"), false);
    start("victoria-metrics", "-storageDataPath data -httpListenAddr " + address);
    Await.until(
        "the server", () -> run("quota", "3h", end).code() == ExitCode.USAGE, Await.LIMIT, POLL);
    post("/api/v1/import/prometheus", HttpRequest.BodyPublishers.ofFile(history));
    post("/internal/force_flush", HttpRequest.BodyPublishers.noBody());

    checkAllJobs();
  }

  private void post(String path, HttpRequest.BodyPublisher body) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://" + address + path)).POST(body).build();
    HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    assertThat(client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode())
        .isLessThan(300);
  }

  private CliRun run(String job, String since, Instant until) {
    return CliRun.runBare(
        "diagnose",
        "--json",
        "--prometheus",
        "http://" + address,
        "--selector",
        "job=etcd-" + job,
        "--since",
        since,
        "--until",
        until.toString());
  }

  private JsonNode json(String job, String since, Instant until) throws IOException {
    JsonNode json = new ObjectMapper().readTree(run(job, since, until).endsWith(ExitCode.OK).out());
    assertThat(json.path("notChecked").findValuesAsText("how"))
        .noneMatch(how -> how.contains("query failed"));
    return json;
  }

  private void checkAllJobs() throws Exception {
    Await.until(
        "the history", () -> run("quota", "3h", end).code() == ExitCode.OK, Await.LIMIT, POLL);
    for (String since : List.of("3h", "7d")) {
      JsonNode healthy = json("healthy", since, end);
      assertThat(findings(healthy)).isEmpty();
      assertThat(healthy.at("/quorum/up").asInt()).isEqualTo(3);
      for (int sec : new int[] {0, 5, 10, 100, 200}) {
        assertThat(findings(json("quota", since, end.minusSeconds(sec))))
            .containsExactly("warning near-quota m0 m1 m2");
      }
      assertThat(findings(json("nodes", since, end))).containsExactly("warning member-down n2");
      assertThat(run("twins", since, end).endsWith(ExitCode.USAGE).err())
          .contains("env=\"prod\"", "env=\"test\"");
      assertThat(findings(json("twins,env=prod", since, end)))
          .containsExactly("critical no-leader m1");
      assertThat(findings(json("watcher", since, end)))
          .filteredOn(finding -> finding.contains("watcher"))
          .containsExactly("warning lagging-watcher m1");
      checkStalls(json("stalls", since, end));
      checkElections(json("minimal", since, end));
    }
    checkSlowHour(120);
    checkSlowHour(300);
  }

  private static void checkStalls(JsonNode json) {
    assertThat(findings(json))
        .containsExactly("warning slow-disk m0", "warning late-heartbeats m0");
    assertThat(json.at("/problems/0/observations/0/value").asInt()).isBetween(55, 65);
  }

  private static void checkElections(JsonNode json) throws IOException {
    new JsonContract("diagnose-history", "diagnose and logs as JSON")
        .requireMetBy(json.required("history").toString());
    assertThat(findings(json)).containsExactly("warning elections");
    assertThat(json.at("/problems/0/observations/0/value").asInt()).isEqualTo(30);
    assertThat(json.path("notChecked").findValuesAsText("how"))
        .anyMatch(
            how ->
                how.contains("etcd_server_slow_apply_total")
                    && !how.contains("etcd_server_version"));
  }

  /** A rate covers two intervals, by which a period may look longer. */
  private void checkSlowHour(int intervalSec) throws IOException {
    JsonNode json = json(String.valueOf(intervalSec), "3h", end);
    JsonNode period = json.at("/problems/0/observations/0");

    assertThat(findings(json)).containsExactly("warning slow-disk m1");
    assertThat(
            Duration.between(
                    Instant.parse(period.path("from").asText()),
                    Instant.parse(period.path("to").asText()))
                .toSeconds())
        .isBetween(3600L - intervalSec, 3600L + 3L * intervalSec);
    assertThat(json.path("notChecked").findValuesAsText("what"))
        .noneMatch(what -> what.contains("no data"));
  }
}
