package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.EtcdProcesses;
import org.etcdbench.cluster.RawEtcd;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.cluster.operate.Balancer;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.Await;
import org.etcdbench.testing.FreePorts;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Checks that commands speak only for the members from which they have evidence. */
@SystemTest
class MemberEvidenceIT {
  private static final long MIB = 1 << 20;
  private static final String PUT =
      """
      runs: 1
      generator-warmup: 0s
      stop-if: never
      warmup: { iterations: 0 }
      measurement: { iterations: 1, time: 1s }
      key-space: 50
      scenarios: [{ operation: put, target: all, rate: 30, conns: 3 }]
      """;

  @TempDir(factory = EtcdForTests.TempDirs.class)
  private static Path shared;

  private static LocalClusters clusters;
  private static Cluster three;
  private static List<String> urls;

  @TempDir(factory = EtcdForTests.TempDirs.class)
  private Path directory;

  @BeforeAll
  static void startTheMembers() throws Exception {
    clusters = prepare(shared);
    three = clusters.open(3, "three");
    urls = urls(three);
  }

  @AfterAll
  static void stopTheMembers() throws Exception {
    three.close();
    clusters.close();
  }

  private static LocalClusters prepare(Path root, String... flags) throws Exception {
    return LocalClusters.prepare(
        EtcdForTests.settings(EtcdForTests.any(), root, flags), Time.SYSTEM);
  }

  private static List<String> urls(Cluster cluster) {
    return cluster.endpoints().stream().map(member -> member.uri().toString()).toList();
  }

  private CliRun cli(String words, String... more) {
    return CliRun.runWith(
        Map.of("ETCD_BENCH_CACHE", directory.resolve("cache").toString()),
        Stream.concat(Arrays.stream(words.split(" ")), Arrays.stream(more)).toArray(String[]::new));
  }

  private CliRun run(String options) throws Exception {
    Path profile = Files.writeString(directory.resolve("put.yaml"), PUT);
    return cli(
        "run " + options, profile.toString(), "--out", directory.resolve("results").toString());
  }

  private ScenarioResult measured(String options) throws Exception {
    run(options).measures(directory.resolve("results"));
    BenchResult result = ResultStore.load(directory.resolve("results/latest"));
    return result.scenarios().get(0);
  }

  private static JsonNode json(CliRun run) throws Exception {
    return JsonMapper.builder().build().readTree(run.out());
  }

  /** The verdicts of one kind of preflight check. */
  private static List<String> verdicts(JsonNode preflight, String check) {
    return preflight
        .get("checks")
        .valueStream()
        .filter(one -> one.get("check").asText().equals(check))
        .map(one -> one.get("verdict").asText())
        .toList();
  }

  private JsonNode preflight(String options, int code) throws Exception {
    return json(cli("preflight --watch 0s -w json " + options).endsWith(code));
  }

  private static void fill(Cluster cluster, long bytes) {
    try (RawEtcd raw = new RawEtcd(cluster.endpoints().get(0))) {
      for (int n = 0;
          cluster.control().statuses().stream().anyMatch(one -> one.dbSizeInUseBytes() <= bytes);
          n++) {
        raw.put("their" + n, "x".repeat(50_000));
      }
    }
  }

  @Test
  void aRunThroughOneEndpointIsResumedOnlyThroughThatMember() throws Exception {
    run("--endpoints " + urls.get(0)).measures(directory.resolve("results"));
    String resume = "run --dry-run --runs 2 --resume " + directory.resolve("results/latest");

    cli(resume + " --endpoints " + urls.get(0)).endsWith(ExitCode.OK);
    cli(resume + " --endpoints " + urls.get(1)).endsWith(ExitCode.USAGE);
    cli(resume + " --endpoints " + String.join(",", urls)).endsWith(ExitCode.USAGE);
  }

  @Test
  void hashkvIsUnknownUnlessEveryVoterHasAnEndpoint() throws Exception {
    JsonNode one =
        json(cli("cluster hashkv -w json --endpoints " + urls.get(0)).endsWith(ExitCode.FAILED));
    JsonNode all =
        json(
            cli("cluster hashkv -w json --cluster-members --endpoints " + urls.get(0))
                .endsWith(ExitCode.OK));

    assertThat(one.get("verdict").asText()).isEqualTo("unknown");
    assertThat(one.get("withoutEndpoint"))
        .extracting(JsonNode::asText)
        .containsExactlyInAnyOrder("m2", "m3");
    assertThat(all.get("verdict").asText()).isEqualTo("equal");
    assertThat(all.get("withoutEndpoint")).isEmpty();
  }

  @Test
  void statusHealthAndDefragNameTheMemberWithoutAnEndpoint() throws Exception {
    // an address that the member does not advertise still counts for it
    String two =
        " --endpoints " + urls.get(0).replace("127.0.0.1", "localhost") + "," + urls.get(1);
    for (String command : List.of("status", "health", "defrag --allow-defrag")) {
      CliRun json = cli("cluster " + command + two + " -w json").endsWith(ExitCode.OK);

      assertThat(json(json).get("withoutEndpoint"))
          .extracting(JsonNode::asText)
          .containsExactly("m3");
      assertThat(json.err()).contains("1 of 3 members was not");
    }
    assertThat(cli("cluster health" + two).out()).contains("1 of 3 members was not checked (m3)");
  }

  @Test
  void statusListsNoProblemOfAHealthyClusterAndDiagnoseReadsItsTable() throws Exception {
    String all = " --endpoints " + String.join(",", urls);
    Path table =
        Files.writeString(directory.resolve("status.txt"), cli("cluster status" + all).out());

    assertThat(json(cli("cluster status -w json" + all)).required("problems")).isEmpty();
    assertThat(DiagnoseCommandTest.json(table.toString()).path("status").asText())
        .isEqualTo("incomplete");
  }

  @Test
  void preflightPassesNoCheckOfAllMembersThroughOneEndpoint() throws Exception {
    JsonNode checks = preflight("--endpoints " + urls.get(0), ExitCode.OK);

    assertThat(checks.required("skippedMember").asBoolean()).isFalse();
    assertThat(verdicts(checks, "members")).containsExactly("warn");
    assertThat(verdicts(checks, "leader")).containsExactly("unknown");
    assertThat(verdicts(checks, "raft-lag")).containsExactly("unknown");
    assertThat(verdicts(checks, "quota")).containsExactly("pass", "pass", "pass");
  }

  @Test
  void requestedHashesThroughOneEndpointNoteThatTheDataWasNotCompared() throws Exception {
    assertThat(measured("--hash-up-to 256MiB --endpoints " + urls.get(0)).verdict().findings())
        .filteredOn(finding -> finding.code() == Finding.Code.DATA_NOT_COMPARED)
        .singleElement()
        .satisfies(finding -> assertThat(finding.message()).contains("m2", "m3"));
  }

  @Test
  void metricsUrlsInAnotherOrderDescribeTheirOwnMembers() throws Exception {
    String rotated = String.join(",", urls.get(1), urls.get(2), urls.get(0));

    RunResult run =
        measured("--endpoints " + String.join(",", urls) + " --metrics-urls " + rotated)
            .runs()
            .get(0);

    assertThat(
            run.observations().orElseThrow().members().stream()
                .collect(Collectors.toMap(MemberMetrics::member, MemberMetrics::url)))
        .isEqualTo(
            Map.of(
                "m1",
                urls.get(0) + "/metrics",
                "m2",
                urls.get(1) + "/metrics",
                "m3",
                urls.get(2) + "/metrics"));
  }

  @Test
  void everyCommandRefusesMetricsOfAnotherClusterBeforeAnyWrite() throws Exception {
    try (LocalClusters small = prepare(directory.resolve("work"));
        Cluster cluster = small.open(1, "other");
        RawEtcd raw = new RawEtcd(cluster.endpoints().get(0))) {
      String options = "--endpoints " + urls(cluster).get(0) + " --metrics-urls " + urls.get(0);
      long revision = raw.revision();

      for (CliRun refused :
          List.of(
              run(options),
              run(options + " --no-metrics"),
              cli("capture " + options),
              cli("disturb observe --observe " + options))) {
        assertThat(refused.endsWith(ExitCode.USAGE).err()).contains(urls.get(0), "another cluster");
      }
      assertThat(verdicts(preflight(options, ExitCode.FAILED), "metrics")).containsExactly("fail");
      assertThat(raw.revision()).isEqualTo(revision);
    }
  }

  @Test
  void preflightAndRunRefuseALoadBalancer() throws Exception {
    try (Balancer balancer = Balancer.start()) {
      balancer.leadTo(List.of(URI.create(urls.get(0)), URI.create(urls.get(2))));
      String options = "--endpoints " + urls.get(1) + "," + balancer.url();

      assertThat(verdicts(preflight(options, ExitCode.FAILED), "members")).containsExactly("fail");
      assertThat(run(options + " --dry-run").endsWith(ExitCode.FAILED).err())
          .contains(balancer.url() + " is served by members m1, m3");
    }
  }

  @Test
  void aForwardedPortIsNotALoadBalancer() throws Exception {
    try (Balancer forward = Balancer.start()) {
      forward.leadTo(List.of(URI.create(urls.get(0))));

      run("--dry-run --endpoints " + forward.url()).endsWith(ExitCode.OK);
    }
  }

  @Test
  void preflightFailsAFullDatabaseWhereRunRefusesItWithTheSameOptions() throws Exception {
    String metrics = "http://127.0.0.1:" + FreePorts.next();
    try (LocalClusters k3s =
            prepare(
                directory.resolve("work"),
                "--quota-backend-bytes=" + 16 * MIB,
                "--listen-client-http-urls=http://127.0.0.1:" + FreePorts.next(),
                "--listen-metrics-urls=" + metrics);
        Cluster cluster = k3s.open(1, "k3s")) {
      fill(cluster, 13 * MIB);
      String endpoint = "--endpoints " + urls(cluster).get(0);

      JsonNode blind = preflight(endpoint, ExitCode.OK);
      assertThat(verdicts(blind, "quota")).containsExactly("unknown");
      assertThat(verdicts(blind, "metrics")).containsExactly("unknown");
      for (String option : List.of(" --metrics-urls " + metrics, " --quota 16MiB")) {
        assertThat(verdicts(preflight(endpoint + option, ExitCode.FAILED), "quota"))
            .containsExactly("fail");
        assertThat(run(endpoint + option).endsWith(ExitCode.FAILED).err())
            .contains("80% of its quota");
      }
    }
  }

  @Test
  void defragChangesNothingWhileAVoterWithoutAnEndpointIsDown() throws Exception {
    Path root = directory.resolve("work");
    try (LocalClusters hurt = prepare(root);
        Cluster cluster = hurt.open(3, "hurt")) {
      String leader = cluster.control().leadership().leader();
      List<Endpoint> followers =
          cluster.endpoints().stream().filter(one -> !one.member().equals(leader)).toList();
      EtcdProcesses.kill(List.of(EtcdProcesses.member(root, followers.get(0).member())));
      String endpoint = "--endpoints " + followers.get(1).uri();
      Await.until(
          "the loss is reported",
          () -> cli("preflight --watch 0s -w json " + endpoint).out().contains("is not healthy"));

      CliRun refused = cli("cluster defrag --allow-defrag " + endpoint).endsWith(ExitCode.FAILED);

      assertThat(refused.err())
          .contains("member " + followers.get(0).member())
          .doesNotContain("# defragmenting");
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void defragChangesNothingWhileAVoterWithoutAnEndpointIsFrozen() throws Exception {
    Path root = directory.resolve("work");
    try (LocalClusters hurt = prepare(root);
        Cluster cluster = hurt.open(3, "hurt")) {
      String leader = cluster.control().leadership().leader();
      String victim = leader.equals("m3") ? "m2" : "m3";
      String endpoints =
          cluster.endpoints().stream()
              .filter(one -> !one.member().equals(victim))
              .map(one -> one.uri().toString())
              .collect(Collectors.joining(","));
      ProcessHandle frozen = EtcdProcesses.member(root, victim);
      EtcdProcesses.pause(frozen);
      try {
        CliRun refused = cli("cluster defrag --allow-defrag --endpoints " + endpoints);

        assertThat(refused.endsWith(ExitCode.FAILED).err())
            .contains("member " + victim)
            .doesNotContain("# defragmenting");
      } finally {
        EtcdProcesses.resume(frozen);
      }
    }
  }
}
