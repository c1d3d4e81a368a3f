package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterChanges;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.EtcdProcesses;
import org.etcdbench.cluster.GrpcControlPlane;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.cluster.local.LocalSettings;
import org.etcdbench.cluster.operate.Operator;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.QuorumRun;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.member.MemberTiming;
import org.etcdbench.core.result.member.Quorum;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.scenario.CpuShare;
import org.etcdbench.core.scenario.MemberDelays;
import org.etcdbench.core.scenario.MemberMachine;
import org.etcdbench.core.scenario.Pairing;
import org.etcdbench.core.scenario.PeerDelay;
import org.etcdbench.core.scenario.WhatIf;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.Await;
import org.etcdbench.testing.RecordBuilder;
import org.etcdbench.testing.tier.Components;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Explaining and predicting a scale-out on real members. The delays dwarf a busy machine's noise.
 */
@SystemTest
class ScaleOutIT {
  private static final String SHORT =
      "--runs 1 -p generator-warmup=0s -p warmup.iterations=0 -p measurement.time=2s";

  @TempDir(factory = EtcdForTests.TempDirs.class)
  private Path directory;

  private CliRun cli(String command) {
    List<String> args = new ArrayList<>(List.of(command.split(" ", -1)));
    if (command.startsWith("run")) {
      args.addAll(List.of("--out", directory.resolve("results").toString()));
    }
    return CliRun.run(args.toArray(String[]::new));
  }

  private Path latest() throws IOException {
    return directory.resolve("results/latest").toRealPath();
  }

  private static String urls(List<Endpoint> members) {
    return members.stream().map(member -> member.uri().toString()).collect(Collectors.joining(","));
  }

  /** Clusters that m1 leads. */
  static LocalClusters withSyncDelay(String delay, Path directory) throws Exception {
    LocalSettings plain = EtcdForTests.syncing(EtcdForTests.any(), directory);
    WhatIf whatIf =
        new WhatIf(
            new MemberDelays(List.of(MemberDelays.Entry.parse(delay))), MemberDelays.NONE, "m1");
    MemberMachine machine =
        new MemberMachine(CpuShare.Rule.SHARED, PeerDelay.NONE, Pairing.ALTERNATING, whatIf);
    return LocalClusters.prepare(
        RecordBuilder.copyOf(plain)
            .with(LocalSettings::workRoot, directory)
            .with(LocalSettings::machine, machine)
            .build(),
        Time.SYSTEM);
  }

  @Test
  void predictsFromOneEndpointAndComparesThePredictionWithTheOutcome() throws Exception {
    Components.program("strace");
    try (LocalClusters clusters = withSyncDelay("m2-m3=80ms", directory);
        Cluster cluster = clusters.open(3, "theirs")) {
      String one = urls(cluster.endpoints().subList(1, 2));
      String options =
          " -p runs=1 -p generator-warmup=0s -p measurement.time=2s --stop-if never --endpoints "
              + one;
      String predict = "predict -o json --out " + directory.resolve("results") + options;

      cli(predict + " --leader m4").endsWith(ExitCode.USAGE);
      assertThat(directory.resolve("results/latest")).doesNotExist();

      // a busy machine can invalidate the measurement or withhold the figures
      CliRun predicted = cli(predict + " --leader m2");
      assertThat(predicted.code()).isIn(ExitCode.OK, ExitCode.INCONCLUSIVE, ExitCode.INVALID);
      Path before = latest();
      assertThat(QuorumRun.of(ResultStore.load(before).scenarios().get(0)).get(0).followers())
          .hasSize(2);

      cli("run writes --cluster-members" + options).measures(directory.resolve("results"));
      boolean checked =
          predicted.code() == ExitCode.OK
              && new ObjectMapper()
                  .readTree(predicted.out())
                  .at("/tests/0/predictions/0/predicted_latency_mean_ms")
                  .isObject()
              && ResultStore.load(latest()).scenarios().get(0).verdict().valid();
      JsonNode compared =
          new ObjectMapper().readTree(cli("compare -o json " + before + " " + latest()).out());
      assertThat(compared.path("predictions").findValuesAsText("change"))
          .isEqualTo(checked ? List.of("led by m2") : List.of());
      assertThat(compared.path("predictions").findValuesAsText("leader"))
          .isEqualTo(checked ? List.of("m2") : List.of());
    }
  }

  private CliRun predict(Cluster cluster, String options) {
    return cli(
        "predict -p runs=1 -p generator-warmup=0s --out "
            + directory.resolve("results")
            + " --endpoints "
            + urls(cluster.endpoints().subList(0, 1))
            + " "
            + options);
  }

  private LocalClusters plainClusters() throws Exception {
    return LocalClusters.prepare(EtcdForTests.syncing(EtcdForTests.any(), directory), Time.SYSTEM);
  }

  @Test
  void measuresTheDiskOfALearnerAndTheDistancesOfTheVoters() throws Exception {
    try (LocalClusters clusters = plainClusters();
        Cluster cluster = clusters.open(3, "theirs")) {
      ClusterChanges changes = cluster.changes().orElseThrow();
      Await.until("a learner", () -> added(changes));
      try (Operator operator =
          Operator.open(List.of(cluster.endpoints().get(0).uri()), cluster.access(), Time.SYSTEM)) {
        Await.until("its client URL", () -> operator.memberUrls().urls().size() == 4);
      }

      CliRun predicted = predict(cluster, "--members 4 -p measurement.time=2s --stop-if never");

      assertThat(predicted.code())
          .as(predicted.err())
          .isIn(ExitCode.OK, ExitCode.INCONCLUSIVE, ExitCode.INVALID);
      ScenarioResult row = ResultStore.load(latest()).scenarios().get(0);
      QuorumRun run = QuorumRun.of(row).get(0);
      assertThat(row.voters()).isEqualTo(3);
      assertThat(run.learners()).extracting(MemberTiming::name).containsExactly("m4");
      assertThat(run.roundTripsKnown()).isTrue();
    }
  }

  @Test
  void suggestsTheSamePredictionWithAHigherLimitAfterAProtectiveStop() throws Exception {
    Components.program("strace");
    try (LocalClusters clusters = withSyncDelay("m1-m3=10ms", directory);
        Cluster cluster = clusters.open(3, "theirs")) {
      // linearizable reads wait for the syncs
      CliRun stopped = predict(cluster, "--members 7 -p measurement.time=60s --stop-if p99>1ms");

      // the stop leaves the second test unmeasured
      assertThat(stopped.endsWith(ExitCode.FAILED).err())
          .containsPattern("etcd-bench predict .*--members 7 .*--stop-if 'p99>\\d+m?s'");
    }
  }

  @Test
  void sendsNoLoadAndNamesAMemberThatIsDown() throws Exception {
    try (LocalClusters clusters = plainClusters();
        Cluster cluster = clusters.open(3, "theirs")) {
      EtcdProcesses.kill(List.of(EtcdProcesses.member(directory, "m3")));

      assertThat(predict(cluster, "--replace m3").endsWith(ExitCode.FAILED).err())
          .containsPattern("(?s)m3 .* etcdctl \\S+ member remove \\p{XDigit}+");
      assertThat(directory.resolve("results/latest")).doesNotExist();
    }
  }

  @Test
  void measuresTheDelayedDiskAndTheDistanceOfTheNamedMembers() throws Exception {
    Components.program("strace");

    cli("run slow-members -p members=3 -p load=1/1 -p sync-delay=m2=80ms -p distance=m3=80ms "
            + SHORT)
        .measures(directory.resolve("results"));

    BenchResult result = ResultStore.load(latest());
    ScenarioResult row = result.scenarios().get(0);
    Quorum quorum = QuorumRun.of(row).get(0).quorum();
    assertThat(result.environment().whatIf())
        .isEqualTo("sync-delay=m2=80ms distance=m3=80ms leader=m1");
    assertThat(quorum.leader().name()).isEqualTo("m1");
    assertThat(quorum.followers().get(0).syncMs()).isGreaterThan(80);
    assertThat(quorum.followers().get(1).roundTripMs()).isGreaterThan(60);
    assertThat(row.ok().meanNs()).isGreaterThan(75e6);
  }

  @Test
  void warnsOfASlowMinorityInThePreflight() throws Exception {
    Components.program("strace");
    try (LocalClusters clusters = withSyncDelay("m3=250ms", directory);
        Cluster cluster = clusters.open(3, "theirs");
        GrpcControlPlane slow =
            new GrpcControlPlane(
                cluster.endpoints().subList(2, 3), cluster.access(), Time.SYSTEM)) {
      // write through the slow member, so that it syncs each write separately
      for (int i = 0; i < 50; i++) {
        slow.writeHistory(1, index -> new byte[] {'k'}, index -> new byte[1]);
      }

      String out =
          cli("preflight --watch 1s -o simple --endpoints " + urls(cluster.endpoints())).out();

      assertThat(out)
          .containsPattern(
              "WARN, quorum, cluster, .*m3 takes? .* to sync.*if a fast member fails.*becomes the leader");
    }
  }

  @Test
  void comparesGentleRunsBeforeAndAfterAClusterGrewWithoutOptions() throws Exception {
    try (LocalClusters clusters =
            LocalClusters.prepare(
                EtcdForTests.settings(EtcdForTests.any(), directory), Time.SYSTEM);
        Cluster cluster = clusters.open(1, "theirs")) {
      ClusterChanges changes = cluster.changes().orElseThrow();
      String run =
          "run quick -p operation=put -p target=leader --stop-if never " + SHORT + " --endpoints ";
      cli(run + urls(changes.members())).measures(directory.resolve("results"));
      Path before = latest();
      String added = changes.add().member();
      Await.until("the promotion", () -> promoted(changes, added));
      cli(run + urls(changes.members())).measures(directory.resolve("results"));

      CliRun compared = CliRun.run("compare", before.toString(), latest().toString());

      assertThat(compared.endsWith(ExitCode.OK).out())
          .contains("2 members compared with 1")
          .doesNotContain("Not compared");
      assertThat(compared.err()).doesNotContain("members_from");
      assertThat(CliRun.run("compare", latest().toString(), before.toString()).out())
          .contains("1 member compared with 2");
    }
  }

  /** etcd refuses a new member until the others have been connected for 5 s. */
  private static boolean added(ClusterChanges changes) throws InterruptedException {
    try {
      changes.add();
      return true;
    } catch (ClusterException e) {
      return false;
    }
  }

  private static boolean promoted(ClusterChanges changes, String learner)
      throws InterruptedException {
    try {
      changes.promote(learner);
      return true;
    } catch (ClusterException e) {
      return false;
    }
  }
}
