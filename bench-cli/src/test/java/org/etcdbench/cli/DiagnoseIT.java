package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.testing.Await;
import org.etcdbench.testing.FreePorts;
import org.etcdbench.testing.tier.Components;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code diagnose} on real members, directly and through a real Prometheus. */
class DiagnoseIT {
  private static final Duration POLL = Duration.ofSeconds(1);

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  @TempDir private Path directory;

  private static List<String> urls(Cluster cluster) {
    return cluster.endpoints().stream().map(member -> member.uri().toString()).toList();
  }

  private static JsonNode problem(JsonNode json, String code) {
    return json.path("problems")
        .valueStream()
        .filter(one -> one.path("code").asText().equals(code))
        .findFirst()
        .orElse(json.path("absent"));
  }

  @Test
  void readsMetricsFromOtherUrlsAndSaysWhenTheyAreMissing() throws Exception {
    try (LocalClusters clusters = EtcdForTests.clusters("diagnose-metrics");
        Cluster cluster = clusters.open(1, "live")) {
      String url = urls(cluster).get(0);
      String gone = "http://127.0.0.1:" + FreePorts.next();

      JsonNode without = DiagnoseCommandTest.json("--endpoints", url, "--metrics-urls", gone);
      JsonNode with =
          DiagnoseCommandTest.json(
              "--endpoints", url, "--metrics-urls", gone + "," + url, "--interval", "1s");

      assertThat(without.path("notChecked").findValuesAsText("how"))
          .anyMatch(how -> how.contains("--metrics-urls"));
      assertThat(with.path("notChecked").findValuesAsText("how"))
          .noneMatch(how -> how.contains("--metrics-urls"));
    }
  }

  @Test
  void namesAMemberThatIsDownAndWritesNothing() throws Exception {
    try (LocalClusters clusters = EtcdForTests.clusters("diagnose");
        Cluster cluster = clusters.open(1, "live")) {
      String gone = "http://127.0.0.1:" + FreePorts.next();
      long revision = cluster.control().revision();

      JsonNode json =
          DiagnoseCommandTest.json(
              "--endpoints", urls(cluster).get(0) + "," + gone, "--interval", "1s");

      assertThat(problem(json, "member-down").path("members"))
          .extracting(JsonNode::asText)
          .containsExactly(gone);
      assertThat(json.path("checked")).anyMatch(fact -> fact.asText().contains("puts/s"));
      assertThat(cluster.control().revision()).isEqualTo(revision);
    }
  }

  @Test
  void theLeadersEndpointShowsThatNoFurtherMemberMayFail() throws Exception {
    try (LocalClusters clusters = EtcdForTests.clusters("diagnose-quorum");
        Cluster cluster = clusters.open(3, "live")) {
      awaitQuorum(cluster, "{\"voters\":3,\"up\":3,\"down\":0,\"furtherFailures\":1}");
      String stopped = cluster.control().leadership().leader().equals("m3") ? "m2" : "m3";

      cluster.memberControl().orElseThrow().kill(stopped);

      JsonNode json =
          awaitQuorum(cluster, "{\"voters\":3,\"up\":2,\"down\":1,\"furtherFailures\":0}");
      assertThat(problem(json, "member-down").path("members"))
          .extracting(JsonNode::asText)
          .containsExactly(stopped);
    }
  }

  @Test
  void oneOfThreeMembersIsNoPassAndTheSuggestedCommandReadsAll() throws Exception {
    try (LocalClusters clusters = EtcdForTests.clusters("diagnose-unread");
        Cluster cluster = clusters.open(3, "live")) {
      String one = "diagnose --fail-on critical --interval 1s --endpoints " + urls(cluster).get(0);

      JsonNode some = json(one, ExitCode.INCONCLUSIVE);
      String suggested = some.at("/commands/0").asText();
      JsonNode all = json(suggested.substring(suggested.indexOf("diagnose ")), ExitCode.OK);

      assertThat(some.path("headline").asText()).contains("1 of 3");
      assertThat(some.path("unreadMembers")).hasSize(2);
      assertThat(all.path("unreadMembers")).isEmpty();
      assertThat(all.path("commands").toString()).doesNotContain("--cluster-members");
    }
  }

  private static JsonNode json(String command, int code) throws IOException {
    return new ObjectMapper()
        .readTree(CliRun.runBare((command + " --json").split(" ", -1)).endsWith(code).out());
  }

  /** Any member's URL during an election. */
  private static String leaderUrl(Cluster cluster) {
    return cluster.control().statuses().stream()
        .filter(MemberStatus::leader)
        .map(MemberStatus::endpoint)
        .findFirst()
        .orElse(urls(cluster).get(0));
  }

  /** Asks only the leader, which is the one member that receives from all others. */
  private static JsonNode awaitQuorum(Cluster cluster, String quorum) throws Exception {
    AtomicReference<JsonNode> json = new AtomicReference<>();
    Await.until(
        quorum,
        () -> {
          try {
            json.set(
                DiagnoseCommandTest.json("--endpoints", leaderUrl(cluster), "--interval", "1s"));
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
          return Objects.requireNonNull(json.get()).path("quorum").toString().equals(quorum);
        },
        Await.LIMIT,
        POLL);
    return Objects.requireNonNull(json.get());
  }

  /** Takes up to three minutes, because one job scrapes once a minute. */
  @SystemTest
  @Test
  void findsASlowDiskAndAKilledMemberInEachOfTwoJobsOverTls() throws Exception {
    Components.program("strace");
    try (LocalClusters clusters = ScaleOutIT.withSyncDelay("m2=80ms", directory);
        Cluster cluster = clusters.open(3, "scraped")) {
      List<String> targets =
          cluster.endpoints().stream().map(member -> member.uri().getAuthority()).toList();
      String address = "127.0.0.1:" + FreePorts.next();
      Process prometheus = startPrometheus(address, targets);
      try {
        List<String> server =
            List.of(
                "--prometheus",
                "https://" + address,
                "--since",
                "10m",
                "--prometheus-cacert",
                directory.resolve("cert.pem").toString());
        Await.until(
            "both jobs", () -> run(server).err().contains("has 2 clusters"), Await.LIMIT, POLL);
        String plain = "job=kubernetes-etcd";
        String operator = "{namespace=\"kube-system\"}";

        awaitEvidence(cluster, server, plain, new Expected("wal-sync-p99-ms", targets.get(1), 64));
        awaitEvidence(cluster, server, operator, new Expected("wal-sync-p99-ms", "etcd-1", 64));
        cluster.memberControl().orElseThrow().kill(cluster.endpoints().get(2).member());
        awaitEvidence(cluster, server, operator, new Expected("up", "etcd-2", 0));
        JsonNode json =
            awaitEvidence(cluster, server, plain, new Expected("up", targets.get(2), 0));

        assertThat(json.path("problems").findValuesAsText("code"))
            .contains("slow-disk", "member-down");
        assertThat(json.at("/history/peakWritesPerSec").asDouble()).isPositive();
        assertThat(json.path("notChecked").findValuesAsText("how"))
            .noneMatch(how -> how.contains("query failed"));
        run(server, "--selector", "job='x\"} or up{'").endsWith(ExitCode.USAGE);
        run(server, "--selector", "job=~'('").endsWith(ExitCode.USAGE);
        run(server.subList(0, 2)).endsWith(ExitCode.FAILED);
      } finally {
        prometheus.destroyForcibly().waitFor();
      }
    }
  }

  private record Expected(String signal, String member, double atLeast) {
    boolean isIn(JsonNode json) {
      return json.findParents("signal").stream()
          .anyMatch(
              one ->
                  one.path("signal").asText().equals(signal)
                      && one.path("member").asText().equals(member)
                      && one.path("value").asDouble() >= atLeast);
    }
  }

  /** Writes a key before each attempt, so that the members sync. */
  private JsonNode awaitEvidence(
      Cluster cluster, List<String> server, String selector, Expected expected) throws Exception {
    HttpRequest put =
        HttpRequest.newBuilder(cluster.endpoints().get(0).uri().resolve("/v3/kv/put"))
            .POST(HttpRequest.BodyPublishers.ofString("{\"key\":\"YQ==\"}"))
            .build();
    AtomicReference<JsonNode> json = new AtomicReference<>();
    Await.until(
        expected.toString(),
        () -> {
          try {
            http.send(put, HttpResponse.BodyHandlers.discarding());
            json.set(
                new ObjectMapper()
                    .readTree(run(server, "--selector", selector).endsWith(ExitCode.OK).out()));
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
          return expected.isIn(Objects.requireNonNull(json.get()));
        },
        Await.LIMIT,
        POLL);
    return Objects.requireNonNull(json.get());
  }

  private static CliRun run(List<String> server, String... more) {
    return CliRun.runBare(
        Stream.of(List.of("diagnose", "--json"), server, List.of(more))
            .flatMap(List::stream)
            .toArray(String[]::new));
  }

  /** The second job has the labels of kube-prometheus. */
  private Process startPrometheus(String address, List<String> targets) throws Exception {
    String certificate =
        "req -x509 -newkey rsa:2048 -nodes -keyout key.pem -out cert.pem -subj /CN=prometheus -addext subjectAltName=IP:127.0.0.1";
    assertThat(start("openssl", certificate).waitFor()).isZero();
    Files.writeString(
        directory.resolve("web.yml"),
        "tls_server_config: {cert_file: cert.pem, key_file: key.pem}");
    String pods =
        targets.stream()
            .map(
                target ->
                    "{targets: ['%s'], labels: {namespace: kube-system, pod: etcd-%s}}"
                        .formatted(target, targets.indexOf(target)))
            .collect(Collectors.joining(", "));
    Files.writeString(
        directory.resolve("prometheus.yml"),
        """
        global: {scrape_interval: 1s}
        scrape_configs:
          - {job_name: kubernetes-etcd, scrape_interval: 1m, static_configs: [{targets: ['%s']}]}
          - {job_name: kube-etcd, static_configs: [%s]}
        """
            .formatted(String.join("', '", targets), pods));
    return start(
        "prometheus",
        "--config.file prometheus.yml --web.config.file web.yml --storage.tsdb.path data --web.listen-address "
            + address);
  }

  private Process start(String program, String arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of(Components.program(program).toString()));
    command.addAll(List.of(arguments.split(" ", -1)));
    return new ProcessBuilder(command)
        .directory(directory.toFile())
        .redirectErrorStream(true)
        .redirectOutput(directory.resolve(program + ".log").toFile())
        .start();
  }
}
