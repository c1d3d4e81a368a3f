package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.core.Await;
import org.etcdbench.core.FreePorts;
import org.etcdbench.core.cluster.Cluster;
import org.etcdbench.core.cluster.EtcdForTests;
import org.etcdbench.core.cluster.local.LocalClusters;
import org.etcdbench.core.tier.Components;
import org.etcdbench.core.tier.SystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code diagnose} on real members, directly and through a real Prometheus. */
class DiagnoseIT {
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

  @SystemTest
  @Test
  void findsAKilledMemberInEachOfTwoJobsOverTls() throws Exception {
    try (LocalClusters clusters = EtcdForTests.clusters("diagnose-prometheus");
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
        Await.until("both jobs", () -> run(server).err().contains("has 2 clusters"));

        cluster.memberControl().orElseThrow().kill(cluster.endpoints().get(2).member());

        for (String selector : List.of("job=kubernetes-etcd", "{namespace=\"kube-system\"}")) {
          Await.until(
              "the failed scrape",
              () -> run(server, "--selector", selector).out().contains("member-down"));
          JsonNode json = new ObjectMapper().readTree(run(server, "--selector", selector).out());
          assertThat(problem(json, "member-down").path("members"))
              .extracting(JsonNode::asText)
              .contains(targets.get(2));
        }
        run(server, "--selector", "job='x\"} or up{'").endsWith(ExitCode.USAGE);
        run(server.subList(0, 2)).endsWith(ExitCode.FAILED);
      } finally {
        prometheus.destroyForcibly().waitFor();
      }
    }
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
          - {job_name: kubernetes-etcd, static_configs: [{targets: ['%s']}]}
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
