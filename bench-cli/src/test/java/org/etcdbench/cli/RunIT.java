package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.RawEtcd;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.cluster.local.LocalSecurity;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.BusyMachine;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.Await;
import org.etcdbench.testing.FreePorts;
import org.etcdbench.testing.tier.Components;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs against real members. */
class RunIT {
  private static final String THEIRS = "/etcd-bench/somebody-else/key";

  @TempDir private Path directory;
  private Path results;
  private Path work;
  private Path profile;

  @BeforeEach
  void writeAProfile() throws IOException {
    results = directory.resolve("results");
    work = directory.resolve("work");
    profile = profileOf("{ operation: put }");
  }

  /** Uses one client and a fixed request count, so Little's law holds even on a slow disk. */
  private Path profileOf(String... scenarios) throws IOException {
    return Files.writeString(
        directory.resolve("real.yaml"),
        """
        members: [1, 3]
        runs: 1
        generator-warmup: 300ms
        warmup: { iterations: 1, requests: 20 }
        measurement: { iterations: 1, requests: 100 }
        key-space: 50
        stop-if: never
        scenarios: [%s]
        """
            .formatted(String.join(", ", scenarios)));
  }

  @Test
  void measuresLocalMembersOfBothSizesAndRemovesThem() throws IOException {
    profile =
        profileOf(
            "{ operation: put, target: [leader, all] }",
            "{ operation: range, consistency: [linearizable, serializable] }");

    CliRun run = run("--work-dir", work.toString()).measures(results);

    BenchResult kept = ResultStore.load(result());
    assertThat(kept.scenarios())
        .hasSize(8)
        .allSatisfy(row -> assertThat(row.requests()).isEqualTo(100))
        .allSatisfy(BusyMachine::explainsTheErrorsOf)
        .allSatisfy(BusyMachine::isTheOnlyExcuseOf)
        .allSatisfy(
            row ->
                assertThat(row.runs().get(0).findings())
                    .extracting(Finding::code)
                    .contains(Finding.Code.SHARED_HOST));
    assertThat(kept.scenarios())
        .filteredOn(row -> row.scenario().operation() == Operation.RANGE)
        .extracting(row -> row.scenario().readConsistency())
        .containsOnly(Optional.of(Consistency.LINEARIZABLE), Optional.of(Consistency.SERIALIZABLE));
    assertThat(kept.environment().etcdVersion()).matches("3\\.\\d+\\.\\d+");
    assertThat(run.out()).contains("3 vs 1").contains("etcd version: 3.");
    assertThat(run.err()).contains("# etcd 3.", "# Connections: m1=1");
    assertThat(Repo.names(work)).containsExactly(".etcd-bench.lock");
  }

  @Test
  void printsTwoSettingsSideBySideAndSuggestsEnoughRuns() {
    CliRun run =
        CliRun.run(
            "run",
            profile.toString(),
            "--out",
            results.toString(),
            "--work-dir",
            work.toString(),
            "-p",
            "members=1",
            "--against",
            "etcd.args=--snapshot-count=5000");

    assertThat(run.code()).as(run.err()).isIn(ExitCode.INCONCLUSIVE, ExitCode.INVALID);
    assertThat(run.out())
        .containsPattern(" #1 +#2\\s")
        .contains(" --work-dir " + work + " -p members=1 --against etcd.args=--snapshot-count=5000")
        .contains("b: like a, with etcd.args=--snapshot-count=5000");
  }

  @Test
  void passesVariablesToTheMembers() {
    // etcd refuses to start if a variable repeats one of its flags
    CliRun run = run("-p", "etcd.env.ETCD_NAME=other", "--work-dir", work.toString());

    assertThat(run.endsWith(ExitCode.FAILED).err()).contains("conflicting", "ETCD_NAME");
  }

  @Test
  void measuresMembersThatAreThereAndDeletesItsKeysAndNoOthers() throws Exception {
    try (LocalMember member = LocalMember.start(work)) {
      member.put(THEIRS);

      CliRun run = run("--endpoints", member.url()).measures(results);

      assertThat(member.keys()).containsExactly(THEIRS);
      assertThat(run.out()).contains("existing members at " + member.url());
      assertThat(ResultStore.load(result()).scenarios())
          .hasSize(1)
          .allSatisfy(row -> assertThat(row.scenario().members()).isEqualTo(1))
          .allSatisfy(
              row ->
                  assertThat(row.runs().get(0).keyPrefix())
                      .matches("/etcd-bench/" + result().getFileName() + "-r[0-9a-f]{1,8}/"));
    }
  }

  @Test
  @SystemTest
  void measuresSecuredMembersAndKeepsTheirCertificatesButNoPassword() throws IOException {
    CliRun run =
        run(
                "--work-dir",
                work.toString(),
                "--tls",
                "--auth",
                "--driver",
                "lean,jetcd",
                "-p",
                "members=3")
            .measures(results);

    assertThat(run.out())
        .containsIgnoringWhitespaces(
            "local members on loopback, TLS with client certificates, users and passwords");
    assertThat(ResultStore.load(result()).scenarios())
        .hasSize(2)
        .allSatisfy(BusyMachine::explainsTheErrorsOf);
    assertThat(Repo.names(result().resolve("tls")))
        .containsExactlyInAnyOrder(
            "ca.crt", "server.crt", "server.key", "client.crt", "client.key");
  }

  @Test
  @SystemTest
  void measuresMembersThatLetInUsersOnlyAndLeavesThePasswordNowhere() throws Exception {
    String secret = "a password for this test";
    Path tls = directory.resolve("theirs");
    LocalSecurity security = new LocalSecurity(true, true, tls);
    try (LocalClusters clusters =
            LocalClusters.prepare(
                EtcdForTests.secured(EtcdForTests.any(), work, security), Time.SYSTEM);
        Cluster theirs = clusters.open(1, "theirs");
        RawEtcd raw = new RawEtcd(theirs.endpoints().get(0), theirs.access())) {
      raw.addUser("bench", secret, "/etcd-bench/");
      Path password = Files.writeString(directory.resolve("password.txt"), secret + "\n");

      CliRun run =
          run(
                  "--endpoints",
                  theirs.endpoints().get(0).uri().toString(),
                  "--cacert",
                  tls.resolve("ca.crt").toString(),
                  "--cert",
                  tls.resolve("client.crt").toString(),
                  "--key",
                  tls.resolve("client.key").toString(),
                  "--user",
                  "bench",
                  "--password-file",
                  password.toString(),
                  "--yes",
                  "--driver",
                  "lean,jetcd")
              .measures(results);

      assertThat(raw.count()).isZero();
      assertThat(ResultStore.load(result()).scenarios())
          .hasSize(2)
          .allSatisfy(row -> assertThat(row.errors()).isZero());
      assertThat(run.out() + run.err()).doesNotContain(secret);
      try (Stream<Path> files = Files.walk(result())) {
        assertThat(files.filter(Files::isRegularFile))
            .isNotEmpty()
            .allSatisfy(file -> assertThat(file).content().doesNotContain(secret));
      }
    }
  }

  @Test
  @SystemTest
  void measuresAMemberThatListensOnIpv6AloneWithBothDrivers() throws Exception {
    String url = "http://[::1]:" + FreePorts.next();
    String peer = "http://[::1]:" + FreePorts.next();
    Process member =
        new ProcessBuilder(
                EtcdForTests.any().path().toString(),
                "--data-dir=" + directory.resolve("data"),
                "--listen-client-urls=" + url,
                "--advertise-client-urls=" + url,
                "--listen-peer-urls=" + peer,
                "--initial-advertise-peer-urls=" + peer,
                "--initial-cluster=default=" + peer)
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("member.log").toFile())
            .start();
    try {
      Await.until(
          "the member",
          () -> CliRun.run("cluster", "health", "--endpoints", url).code() == ExitCode.OK);

      run("--endpoints", url, "--driver", "lean,jetcd").measures(results);

      assertThat(ResultStore.load(result()).scenarios())
          .hasSize(2)
          .allSatisfy(row -> assertThat(row.errors()).isZero())
          .allSatisfy(
              row ->
                  assertThat(row.runs().get(0).observations().orElseThrow().members()).hasSize(1));
    } finally {
      member.destroyForcibly().onExit().join();
    }
  }

  @Test
  void keepsItsKeysWhenToldTo() throws Exception {
    try (LocalMember member = LocalMember.start(work)) {
      member.put(THEIRS);

      run("--endpoints", member.url(), "--keep").measures(results);

      String prefix = "/etcd-bench/" + result().getFileName() + "-";
      assertThat(member.keys()).contains(THEIRS);
      assertThat(member.keys())
          .filteredOn(key -> !key.equals(THEIRS))
          .hasSize(50)
          .allMatch(key -> key.startsWith(prefix));
    }
  }

  @Test
  void namesTheEndpointThatDoesNotAnswer() throws IOException {
    String url = "http://127.0.0.1:" + FreePorts.next();

    CliRun run = run("--endpoints", url).endsWith(ExitCode.FAILED);

    assertThat(run.err()).contains(url);
    assertThat(run.out()).isEmpty();
    assertThat(results).doesNotExist();
  }

  @Test
  void refusesABinaryThatIsNoEtcd() {
    String other = Components.program("true").toString();
    CliRun run = run("--etcd", other).endsWith(ExitCode.USAGE);

    assertThat(run.err()).contains("--etcd: " + other);
    assertThat(run.out()).isEmpty();
    assertThat(Repo.names(results)).isEmpty();
  }

  @Test
  void passesOnWhatEtcdSaysAboutAWrongArgument() {
    CliRun run =
        run("-p", "etcd.args=--bogus", "-p", "generator-warmup=1s", "--work-dir", work.toString())
            .endsWith(ExitCode.FAILED);

    assertThat(run.err()).contains("m1", "exit code", "bogus");
    assertThat(run.out()).isEmpty();
    assertThat(result().resolve("members/warmup-1/m1.log")).content().contains("bogus");
    assertThat(Repo.names(work)).containsExactly(".etcd-bench.lock");
  }

  private CliRun run(String... more) {
    List<String> all =
        new ArrayList<>(List.of("run", profile.toString(), "--full", "--out", results.toString()));
    all.addAll(List.of(more));
    return CliRun.run(all.toArray(String[]::new));
  }

  private Path result() {
    List<Path> made = Repo.list(results);
    assertThat(made).hasSize(1);
    return made.get(0);
  }
}
