package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcd.jetcd.ByteSequence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.etcdbench.api.EtcdBench;
import org.etcdbench.api.Hosts;
import org.etcdbench.api.Members;
import org.etcdbench.api.Prediction;
import org.etcdbench.api.Result;
import org.etcdbench.api.ScaleOut;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.ssh.HostList;
import org.etcdbench.cluster.ssh.MemberPorts;
import org.etcdbench.cluster.ssh.SshClusters;
import org.etcdbench.cluster.ssh.SshSettings;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Cause;
import org.etcdbench.core.result.ClusterKind;
import org.etcdbench.core.result.DisturbResult;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.HostSetup;
import org.etcdbench.core.result.HostUse;
import org.etcdbench.core.result.MemberHost;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.time.Time;
import org.etcdbench.report.scaleout.NewMembers;
import org.etcdbench.runner.HostInspection;
import org.etcdbench.testing.contract.JsonContract;
import org.etcdbench.testing.tier.Components;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members on hosts, from the command line and the library. */
@SystemTest
class SshIT {
  @TempDir(factory = EtcdForTests.TempDirs.class)
  private static Path shared;

  private static TestHosts hosts;
  @TempDir private Path directory;

  @BeforeAll
  static void startHosts() {
    hosts = TestHosts.start(shared.resolve("hosts"), 4);
  }

  @AfterAll
  static void stopHosts() {
    if (hosts != null) {
      hosts.close();
    }
  }

  private static final String SHORT =
      """
      generator-warmup: 0s
      warmup: { iterations: 0 }
      measurement: { iterations: 1, time: 1s }
      key-space: 100
      runs: 1
      scenarios:
        - { operation: put, target: leader, load: "1/1" }
      """;

  @AfterEach
  void leavesNothingOnTheHosts() {
    assertThat(Stream.of("h1", "h2", "h3", "h4").flatMap(host -> hosts.leftovers(host).stream()))
        .isEmpty();
  }

  private Path results() {
    return directory.resolve("results");
  }

  /** Splits {@code command} at spaces, appends {@code more} unchanged, and runs the result. */
  private CliRun cli(String command, String... more) {
    List<String> args = new ArrayList<>(List.of(command.split(" ", -1)));
    args.addAll(List.of(more));
    args.addAll(List.of("--ssh-config", hosts.sshConfig().toString()));
    if (command.startsWith("run") || command.startsWith("disturb")) {
      args.addAll(List.of("--out", results().toString()));
    }
    return CliRun.run(args.toArray(String[]::new));
  }

  private String file(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text).toString();
  }

  private BenchResult latest() throws IOException {
    return ResultStore.load(results().resolve("latest"));
  }

  private static List<String> placement(RunResult run) {
    return run.placement().stream().map(MemberHost::host).toList();
  }

  @Test
  void restoresADatabaseOnHostsAndGivesItToANewMember() throws Exception {
    cli(
            "run storage --cluster ssh:1 --hosts h1,h2 --yes -p db-size=16MiB -p rate=50 -p generator-warmup=0s -p events=add-member@2s,promote@caught-up",
            "--etcd",
            EtcdForTests.any().path().toString())
        .measures(results());

    DisturbResult disturbed = latest().disturbed().orElseThrow();
    assertThat(disturbed.storage().get(0).sizeBytes()).isBetween(15L << 20, 17L << 20);
    assertThat(disturbed.storage().get(0).memory()).isNotEmpty();
    assertThat(disturbed.steps().stream().flatMap(step -> step.seen().stream()))
        .extracting(DisturbStep.SeenChange::kind)
        .contains(DisturbStep.SeenChange.Kind.SNAPSHOT_RECEIVED);
  }

  @Test
  void rotatesAndObservesHostsWithABannerAndAPathWithSpaces() throws Exception {
    String list =
        file(
            "hosts.txt",
            "# spare\r\nbench@h1:2222 dir='/home/bench/data dir' zone=a\r\nh2\r\nh3\r\n");

    cli(
            "run --cluster ssh:1,3 --runs 2 --yes --ports 23790,23791,23792",
            file("short.yaml", SHORT),
            "--hosts",
            "@" + list)
        .measures(results());

    BenchResult result = latest();
    HostSetup setup = result.environment().hostSetup().orElseThrow();
    assertThat(result.environment().clusterKind())
        .isEqualTo(new ClusterKind(ClusterKind.Site.SSH, true, false, null));
    assertThat(setup.hosts().get(0).zone()).isEqualTo("a");
    assertThat(setup.hosts())
        .allSatisfy(
            host -> {
              assertThat(host.syncMs()).isPositive();
              assertThat(host.roundTripMs()).hasSize(2);
            });
    List<RunResult> runs = result.scenarios().stream().flatMap(row -> row.runs().stream()).toList();
    assertThat(runs)
        .map(SshIT::placement)
        .containsExactly(
            List.of("h1"), List.of("h2"), List.of("h1", "h2", "h3"), List.of("h2", "h3", "h1"));
    assertThat(runs)
        .allSatisfy(
            run -> {
              assertThat(run.findings())
                  .extracting(Finding::code)
                  .doesNotContain(Finding.Code.SHARED_HOST, Finding.Code.SHARED_TLS_PORT);
              assertThat(run.placement())
                  .allSatisfy(
                      member ->
                          assertThat(
                                  member
                                      .observedUse()
                                      .map(HostUse::network)
                                      .orElseThrow()
                                      .receivedBytesPerSec())
                              .isPositive());
              assertThat(run.observations().orElseThrow().members())
                  .allMatch(member -> member.scrapes() > 0);
            });
    assertThat(CliRun.run("report", "--full", results().resolve("latest").toString()).out())
        .contains("Round trips between hosts", "h2, h3, h1", "Use of the hosts");
    assertThat(hosts.exec("h1", "ls '/home/bench/data dir'/etcd-bench-*")).isEqualTo("bin\n");
  }

  @Test
  void namesALimitedLinkAndStaysBelowWhatItCarries() throws Exception {
    hosts.script("limit", "4mbit");
    try {
      cli(
              "run --cluster ssh:3 --hosts h1,h2,h3 -p load=8/8 -p value-size=32KiB -p measurement.time=6s",
              file("short.yaml", SHORT))
          .measures(results());
    } finally {
      hosts.script("limit", "off");
    }

    ScenarioResult row = latest().scenarios().get(0);
    Cause cause = row.foundCause().orElseThrow();
    assertThat(Stream.concat(Stream.of(cause.kind()), cause.also().stream()))
        .as(cause.text())
        .contains(Cause.Kind.LEADER_LINK);
    // this limit holds even if one follower gets all the bandwidth
    assertThat(row.runs().get(0).okPerSec()).isLessThan(4e6 / 8 / (32 << 10));
  }

  @Test
  void reportsTheProblemsOfAllHostsAtOnce() throws Exception {
    Path config = directory.resolve("config");
    Files.writeString(
        config,
        "Host h1\n  HostKeyAlias unknown\nMatch all\n" + Files.readString(hosts.sshConfig()));
    String list =
        file("hosts.txt", "h1\nh2:2223\nh3 dir=small\nh4 dir=/nowhere address=198.19.255.1\n");

    CliRun run =
        CliRun.run(
            "run",
            "quick",
            "--cluster",
            "ssh:3",
            "--hosts",
            "@" + list,
            "--ssh-config",
            config.toString(),
            "--out",
            results().toString());

    assertThat(run.endsWith(ExitCode.FAILED).err())
        .containsPattern(
            "h1: cannot log in \\(Host key verification failed\\); .*: ssh -F \\S+ h1 true")
        .containsPattern("h2: cannot log in .*Connection refused")
        .contains("h3: /home/bench/small has 8.0 MiB free, but a member needs")
        .contains(
            "h4: the directory /nowhere does not exist",
            "h4: a member cannot listen on 198.19.255.1")
        .doesNotContain("Authorized use", "Welcome");
    assertThat(Repo.list(results())).isEmpty();
  }

  @Test
  void reachesAllHostsThroughAJumpHostThatDropsSimultaneousLogins() throws IOException {
    hosts.exec(
        "h1",
        "cd / && setpriv --reuid bench --regid 64999 --clear-groups /usr/sbin/sshd -f /home/bench/.ssh/sshd_config -p 2223 -o MaxStartups=1");
    String config =
        file(
            "jump_config",
            Files.readString(hosts.sshConfig()) + "Host h2 h3 h4\n  ProxyJump h1:2223\n");

    CliRun.run("preflight", "--hosts", "h2,h3,h4", "--ssh-config", config).endsWith(ExitCode.OK);
  }

  @Test
  void namesThePairsOfHostsThatCannotConnect() {
    String address = hosts.exec("h2", "hostname -I").strip().split(" ", 2)[0];
    hosts.exec("h1", "ip route add prohibit " + address);
    try {
      assertThat(cli("preflight --hosts h1,h2,h3").endsWith(ExitCode.FAILED).err())
          .contains(
              "h1: cannot connect to h2 at " + address + ":23791;", "h2: cannot connect to h1 at ")
          .doesNotContain("h3:");
    } finally {
      hosts.exec("h1", "ip route delete prohibit " + address);
    }
  }

  @Test
  void passesVariablesToTheMembers() throws IOException {
    // etcd refuses to start if a variable repeats one of its flags
    CliRun run =
        cli(
            "run " + file("short.yaml", SHORT) + " --hosts h1 -p members=1",
            "-p",
            "etcd.env.ETCD_NAME=it's $HOME",
            "-p",
            "etcd.env.etcd=unused");

    assertThat(run.endsWith(ExitCode.FAILED).err()).contains("conflicting", "ETCD_NAME");
  }

  @Test
  void checksAndCleansUpAHostThatHasOnlyBusyBox() {
    Path busybox = Components.program("busybox");
    hosts.exec(
        "h4",
        "cd /home/bench; mkdir bb; "
            + busybox
            + " --install -s bb; cp .bashrc saved; echo PATH=/home/bench/bb >>.bashrc");
    try {
      assertThat(cli("preflight --hosts h3,h4").endsWith(ExitCode.OK).err())
          .contains("h4 has no bash, so its round-trip times were not measured");
    } finally {
      hosts.exec("h4", "cd /home/bench; mv saved .bashrc; rm -r bb");
    }
  }

  @Test
  void keepsAClusterUntilItIsTakenDownAndRefusesItsHostMeanwhile() throws Exception {
    String name = "ssh-it-" + ProcessHandle.current().pid();
    cli("cluster up --members 1 --hosts h1,h2 --auth --etcd-arg=--bcrypt-cost=4 --name " + name)
        .endsWith(ExitCode.OK);
    try {
      assertThat(cli("preflight --hosts h1").endsWith(ExitCode.FAILED).err())
          .contains("h1: another etcd is running (process ");
      assertThat(cli("preflight --hosts h1 --allow-other-etcd").endsWith(ExitCode.FAILED).err())
          .contains("h1: port 23790 is in use");
      String alias = "bench@h1";
      String json =
          cli("preflight --allow-other-etcd --ports 24000,24001 -o json --hosts h1," + alias)
              .endsWith(ExitCode.OK)
              .out();
      assertThat(json).contains("\"sharing\": \"all hosts are one machine\"");
      new JsonContract("preflight-hosts", "cluster and preflight as JSON").requireMetBy(json);
      CliRun.run("cluster", "health", "--name", name).endsWith(ExitCode.OK);
    } finally {
      CliRun.run("cluster", "down", "--name", name).endsWith(ExitCode.OK);
    }
  }

  @Test
  void measuresCandidatesAgainstTheLeaderOfAnExistingCluster() throws Exception {
    try (Members theirs = EtcdBench.start(Hosts.of("h1", "h2").sshConfig(hosts.sshConfig()), 2)) {
      Result measured =
          theirs
              .bench()
              .measure("put")
              .set("target", "leader")
              .clients(1)
              .runs(1)
              .warmup(Duration.ofSeconds(1))
              .time(Duration.ofSeconds(1))
              .run();
      SshSettings candidate =
          new SshSettings(
              HostList.of("hosts", "h3").hosts(),
              hosts.sshConfig(),
              HostSetup.Order.FIXED,
              false,
              MemberPorts.DEFAULT);

      List<NewMembers.Candidate> found =
          HostInspection.candidates(
              measured.details(),
              candidate,
              false,
              new SshClusters.Context(System.getenv(), Time.SYSTEM, line -> {}, line -> {}));

      assertThat(found)
          .singleElement()
          .matches(
              one ->
                  one.name().equals(Optional.of("h3"))
                      && one.syncMs().isPresent()
                      && one.roundTripMs().isPresent());
    }
  }

  @Test
  void predictsFromTheLibraryWithTheDiskOfACandidate() {
    Result reference =
        EtcdBench.load(Repo.root().resolve("results/reference/20270105T195943Z-cluster-size"));
    Hosts candidates = Hosts.of("h3", "h4").sshConfig(hosts.sshConfig()).withoutTls();

    List<Prediction> predictions = reference.predict(ScaleOut.to(5).on(candidates));

    assertThat(predictions).extracting(Prediction::members).containsExactly(5, 5);
    // the remarks state the new members' sync times
    assertThat(predictions.get(0).remarks())
        .isNotEqualTo(reference.predict(ScaleOut.to(5)).get(0).remarks());
  }

  @Test
  void addsKillsAndRestartsMembersWithoutLosingAWrite() throws Exception {
    String profile =
        file(
            "events.yaml",
            """
            members: 3
            generator-warmup: 0s
            key-space: 100
            events: [add-member@1s, promote@caught-up, kill-follower@+1s, restart@+1s]
            scenarios:
              - { operation: put, target: all, rate: 20, conns: 3 }
            """);

    CliRun run = cli("disturb --hosts h1,h2,h3,h4", profile);

    DisturbResult disturbed = latest().disturbed().orElseThrow();
    assertThat(run.code()).as(run.err()).isIn(ExitCode.OK, ExitCode.INVALID);
    assertThat(disturbed.steps()).hasSize(4).allMatch(step -> step.failure() == null);
    assertThat(placement(latest().scenarios().get(0).runs().get(0)))
        .containsExactly("h1", "h2", "h3", "h4");
  }

  @Test
  void runsFromTheLibraryInAFixedOrder() throws Exception {
    Hosts two = Hosts.of("h3", "h4").sshConfig(hosts.sshConfig()).inFixedOrder().withoutTls();

    EtcdBench.ssh(two, 1)
        .profile(Path.of(file("short.yaml", SHORT)))
        .runs(2)
        .saveTo(results())
        .run();

    assertThat(latest().scenarios().get(0).runs())
        .map(SshIT::placement)
        .containsExactly(List.of("h3"), List.of("h3"));
  }

  @Test
  void runsCustomCodeWithTheHostsCertificates() {
    ByteSequence key = ByteSequence.from(new byte[] {1});

    Result result =
        EtcdBench.ssh(Hosts.of("h3", "h4").sshConfig(hosts.sshConfig()), 1, 2)
            .measureBlocking(
                "mine",
                test -> test.clientBuilder().build(),
                (client, i) -> client.getKVClient().put(key, key).get())
            .warmup(Duration.ofMillis(200))
            .set("measurement.iterations", 1)
            .set("measurement.requests", 20)
            .runs(1)
            .run();

    assertThat(result.rows()).map(row -> row.details().ok().count()).containsExactly(20L, 20L);
  }

  @Test
  void letsAnotherWorkerFetchTheCertificatesOverSsh() throws Exception {
    String profile = file("short.yaml", SHORT);
    try (Members rendezvous = EtcdBench.start(1)) {
      String command =
          "run --cluster ssh:1 --hosts h1,h2 -p load=2/2 --rendezvous "
              + rendezvous.endpoints().get(0)
              + " --worker ";
      CompletableFuture<CliRun> second =
          CompletableFuture.supplyAsync(() -> cli(command + "2/2", profile));

      cli(command + "1/2", profile).measures(results());

      second.get().endsWith(ExitCode.OK);
    }
    assertThat(latest().scenarios().get(0).runs().get(0).byWorker().orElseThrow().each())
        .hasSize(2)
        .allMatch(worker -> worker.requests() > 0);
  }
}
