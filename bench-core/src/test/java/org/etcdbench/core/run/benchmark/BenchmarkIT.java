package org.etcdbench.core.run.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterProvider;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.EtcdProcesses;
import org.etcdbench.cluster.RawEtcd;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.core.plan.FreshMembers;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.plan.Plans;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.BenchResult.Status;
import org.etcdbench.core.result.BusyMachine;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.ServerCount;
import org.etcdbench.core.result.SharedCluster;
import org.etcdbench.core.run.RecordingListener;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Phase;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.tier.SystemTest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Whole benchmarks on real members. */
class BenchmarkIT {
  private static final ClosedLoad ONE = new ClosedLoad(1, 1);
  private static final ClosedLoad SOME = new ClosedLoad(8, 16);

  /** Short enough for a test, long enough for Little's law on a machine that others use too. */
  private static final Duration WINDOW = Duration.ofSeconds(1);

  private static final Executor AFTER_A_MOMENT =
      CompletableFuture.delayedExecutor(700, TimeUnit.MILLISECONDS);
  private static final Duration LONG = Duration.ofSeconds(60);

  /** The notes that are expected on one busy machine. */
  private static final Set<Code> CAVEATS =
      EnumSet.of(
          Code.SHARED_HOST,
          Code.DATA_IN_MEMORY,
          Code.CPU_THROTTLED,
          Code.GENERATOR_PAUSED,
          Code.GENERATOR_COMPILING,
          Code.LATENCY_WITHHELD,
          Code.SILENT_ASIDE,
          Code.SOME_ERRORS,
          Code.SLOW_APPLY,
          Code.MEMBER_STALLED);

  @TempDir(factory = EtcdForTests.TempDirs.class)
  Path workRoot;

  @Test
  void measuresEveryKindOfRowValidly() throws Exception {
    List<Scenario> scenarios =
        List.of(
            put(1, "leader", SOME),
            put(3, "all", SOME),
            range(3, Consistency.LINEARIZABLE, "followers", ONE),
            range(3, Consistency.SERIALIZABLE, "m2", SOME));
    try (LocalClusters local = clusters();
        WatchedClusters clusters = new WatchedClusters(local, BenchmarkIT::requireConsistent)) {
      RecordingListener listener = new RecordingListener(() -> {});
      Benchmark.End end = benchmark(scenarios, clusters, listener).run();

      assertThat(end.failed()).isEmpty();
      BenchResult result = end.result();
      assertThat(result.status()).isEqualTo(Status.COMPLETE);
      assertThat(result.scenarios()).extracting(ScenarioResult::scenario).isEqualTo(scenarios);
      assertThat(result.scenarios()).allSatisfy(BenchmarkIT::requireSound);
      assertThat(result.environment().etcdVersion()).isEqualTo(EtcdForTests.any().version());
      assertThat(result.environment().driver()).isEqualTo("lean");
      assertThat(listener.wentWrong()).isZero();
      assertThat(clusters.closed()).isEqualTo(scenarios.size());
      assertThat(EtcdProcesses.all(workRoot)).isEmpty();
    }
  }

  /** Each test must count only its own requests. */
  @Test
  @SystemTest
  void hasTheTestsOfARepetitionShareACluster() throws Exception {
    List<Scenario> scenarios =
        List.of(
            put(3, "leader", SOME),
            put(1, "leader", SOME),
            range(3, Consistency.LINEARIZABLE, "all", SOME));
    try (LocalClusters local = clusters();
        WatchedClusters clusters = new WatchedClusters(local, BenchmarkIT::requireConsistent)) {
      RecordingListener listener = new RecordingListener(() -> {});
      BenchResult result = sharing(2, scenarios, clusters, listener).run().result();

      assertThat(result.status()).isEqualTo(Status.COMPLETE);
      assertThat(result.scenarios()).allSatisfy(BenchmarkIT::requireSound);
      assertThat(result.scenarios())
          .extracting(row -> row.runs().stream().map(RunResult::sharedCluster).toList())
          .containsExactly(
              List.of(new SharedCluster(1, 1), new SharedCluster(4, 2)),
              List.of(new SharedCluster(2, 1), new SharedCluster(3, 1)),
              List.of(new SharedCluster(1, 2), new SharedCluster(4, 1)));
      assertThat(result.environment().cluster()).endsWith(SharedCluster.TOLD);
      // the generator's brief warm-up needs no cluster
      assertThat(clusters.closed()).isEqualTo(4);
      assertThat(listener.repetitions()).containsExactly(1, 2);
      assertThat(EtcdProcesses.all(workRoot)).isEmpty();
    }
  }

  @Test
  @SystemTest
  void givesFreshMembersToTheTestAfterOneThatLostAMember() throws Exception {
    List<Scenario> scenarios = List.of(put(3, "m1", SOME), put(3, "all", SOME));
    try (LocalClusters local = clusters();
        WatchedClusters clusters = new WatchedClusters(local, members -> {})) {
      AtomicBoolean killed = new AtomicBoolean();
      CompletableFuture<Void> killing = new CompletableFuture<>();
      RecordingListener listener =
          new RecordingListener(
              () -> {
                if (!killed.getAndSet(true)) {
                  kill(cluster -> "m3", clusters.last(), killing);
                }
              });

      BenchResult result = sharing(1, scenarios, clusters, listener).run().result();

      killing.get();
      assertThat(result.scenarios().get(0).verdict().valid()).isFalse();
      assertThat(result.scenarios().get(1)).satisfies(BenchmarkIT::requireSound);
      assertThat(result.scenarios().get(1).runs().get(0).sharing())
          .contains(new SharedCluster(2, 1));
    }
  }

  @Test
  @SystemTest
  void sendsWithEachDriverExactlyWhatTheScheduleAsksFor() throws Exception {
    List<Scenario> scenarios =
        Stream.of(DriverKind.LEAN, DriverKind.JETCD).map(BenchmarkIT::openPuts).toList();
    List<Long> revisions = new ArrayList<>();
    try (LocalClusters local = clusters();
        WatchedClusters clusters =
            new WatchedClusters(local, cluster -> revisions.add(revisionOf(cluster)))) {
      BenchResult result =
          benchmark(scenarios, clusters, new RecordingListener(() -> {})).run().result();

      assertThat(result.environment().driver()).isEqualTo("lean,jetcd");
      assertThat(result.scenarios()).hasSize(2);
      for (int i = 0; i < 2; i++) {
        RunResult run = result.scenarios().get(i).runs().get(0);
        long sent = run.iterations().stream().mapToLong(IterationResult::requests).sum();
        long due = run.iterations().stream().mapToLong(n -> n.schedule().orElseThrow().due()).sum();
        assertThat(run.measured()).hasSize(2);
        assertThat(result.scenarios().get(i).errors()).isZero();
        assertThat(sent).isEqualTo(due);
        // a new cluster starts at revision 1
        assertThat(revisions.get(i)).isEqualTo(1 + due);
        ServerCount counted = run.observations().orElseThrow().countedByServer().orElseThrow();
        assertThat(counted.client()).isEqualTo(due);
        assertThat(counted.server()).isEqualTo(due);
      }
    }
  }

  private static long revisionOf(Cluster cluster) {
    try (RawEtcd member = new RawEtcd(cluster.endpoints().get(0))) {
      return member.revision();
    }
  }

  /** A second at 200/s, and a ramp from there to 400/s. */
  private static Scenario openPuts(DriverKind driver) {
    Duration second = Duration.ofSeconds(1);
    Rate.Phases phases =
        new Rate.Phases(
            List.of(
                new Phase(Duration.ZERO, second, 200, 200, null, null),
                new Phase(second, second, 200, 400, null, null)));
    Scenario closed = put(1, "all", SOME);
    return new ScenarioBuilder()
        .driver(driver)
        .target(Target.ALL)
        .load(new OpenLoad(6, phases, Arrival.POISSON, 600))
        .data(closed.data())
        // a warm-up would write, too
        .warmup(new Iterations(0, new IterationLength.Requests(100, false)))
        .measurement(new Iterations(1, new IterationLength.Time(phases.length())))
        .timeout(closed.timeout())
        .build();
  }

  private static void requireSound(ScenarioResult row) {
    BusyMachine.isTheOnlyExcuseOf(row);
    assertThat(row.verdict().findings())
        .as("findings of %s", row.scenario().id())
        .allMatch(finding -> finding.invalidates() || CAVEATS.contains(finding.code()));
    BusyMachine.explainsTheErrorsOf(row);
    requireLittlesLaw(row);
    RunResult run = row.runs().get(0);
    assertThat(run.measured()).hasSize(1).allMatch(i -> i.windowNs() >= WINDOW.toNanos());
    assertThat(run.iterations()).hasSize(2);
    assertThat(run.okPerSec()).isPositive();
    ServerCount counted = run.observations().orElseThrow().countedByServer().orElseThrow();
    assertThat(counted.client()).isGreaterThanOrEqualTo(run.measured().get(0).requests());
    assertThat(counted.ratio()).isBetween(0.99, 1.01);
    assertThat(run.pinned().stream().mapToInt(BenchmarkIT::count).sum())
        .isEqualTo(row.scenario().load().conns());
    assertThat(run.pinned()).hasSize(membersOf(row.scenario()));
  }

  /**
   * Allows for requests in flight at both ends of the window. On a busy machine, each end can add
   * an error of up to the maximum latency per client.
   */
  private static void requireLittlesLaw(ScenarioResult row) {
    double edgesPct = 2 * 100.0 * row.ok().maxNs() / WINDOW.toNanos();
    assertThat(Math.abs(row.littlesLawPct()))
        .as("per cent off Little's law in %s", row.scenario().id())
        .isLessThan(Math.max(2, edgesPct));
  }

  /** Asserts that all members hold the same, non-empty data. */
  private static void requireConsistent(Cluster cluster) {
    List<RawEtcd> members = cluster.endpoints().stream().map(RawEtcd::new).toList();
    // reading the revision makes each member catch up
    long revision = members.stream().mapToLong(RawEtcd::revision).max().orElseThrow();
    assertThat(members.stream().map(member -> member.hash(revision)).distinct()).hasSize(1);
    assertThat(members.get(0).count()).isBetween(1L, 1_000L);
    members.forEach(RawEtcd::close);
  }

  private static int count(String pin) {
    return Integer.parseInt(pin.substring(pin.indexOf('=') + 1));
  }

  private static int membersOf(Scenario scenario) {
    int reachable =
        switch (scenario.target().label()) {
          case "all" -> scenario.members();
          case "followers" -> scenario.members() - 1;
          default -> 1;
        };
    return Math.min(reachable, scenario.load().conns());
  }

  @Test
  @SystemTest
  void endsARunThatLosesAMemberAndNamesIt() throws Exception {
    BenchResult result = runThatLoses(Target.of("m1"), cluster -> "m3");

    Finding lost = only(result, Code.MEMBER_LOST);
    assertThat(lost.message())
        .matches(
            "member m3 was lost at \\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z:"
                + " its process ended with exit code 137");
    assertThat(result.scenarios().get(0).requests()).isPositive();
  }

  @Test
  @SystemTest
  void voidsARunThatLosesItsLeader() throws Exception {
    BenchResult result =
        runThatLoses(Target.LEADER, cluster -> cluster.control().leadership().leader());

    assertThat(result.scenarios().get(0).verdict().findings())
        .extracting(Finding::code)
        .containsAnyOf(Code.LEADER_CHANGED, Code.MEMBER_LOST);
  }

  /** Chooses a member of an open cluster. */
  private interface Choice {
    String of(Cluster cluster) throws Exception;
  }

  /** One long scenario on three members, of which one is killed in its measured iteration. */
  private BenchResult runThatLoses(Target target, Choice victim) throws Exception {
    Scenario scenario = scenario(Operation.PUT, null, 3, target, SOME, LONG);
    try (LocalClusters local = clusters();
        WatchedClusters clusters = new WatchedClusters(local, members -> {})) {

      CompletableFuture<Void> killing = new CompletableFuture<>();
      RecordingListener listener =
          new RecordingListener(
              () -> AFTER_A_MOMENT.execute(() -> kill(victim, clusters.last(), killing)));
      Benchmark.End end = benchmark(List.of(scenario), clusters, listener).run();

      killing.get();
      assertThat(end.result().scenarios().get(0).runs().get(0).measured())
          .as("the load ended early")
          .singleElement()
          .matches(iteration -> iteration.windowNs() < LONG.toNanos());
      assertThat(end.failed()).isEmpty();
      assertThat(end.result().scenarios())
          .singleElement()
          .satisfies(row -> assertThat(row.verdict().valid()).isFalse());
      assertThat(listener.wentWrong()).isEqualTo(1);
      assertThat(EtcdProcesses.etcds(workRoot)).isEmpty();
      return end.result();
    }
  }

  private void kill(Choice victim, Cluster cluster, CompletableFuture<Void> done) {
    try {
      EtcdProcesses.kill(List.of(EtcdProcesses.member(workRoot, victim.of(cluster))));
      done.complete(null);
    } catch (Exception | AssertionError e) {
      done.completeExceptionally(e);
    }
  }

  @ParameterizedTest
  @EnumSource
  void endsWithWhatItHasWhenItsThreadIsInterrupted(RecordingListener.Moment moment)
      throws Exception {
    Scenario scenario = scenario(Operation.PUT, null, 1, Target.ALL, SOME, LONG);
    RecordingListener listener =
        new RecordingListener(moment, () -> Thread.currentThread().interrupt());
    try (LocalClusters clusters = clusters()) {
      Benchmark.End end = benchmark(List.of(scenario), clusters, listener).run();

      assertThat(end.failed()).isEmpty();
      assertThat(end.result().status()).isEqualTo(Status.INTERRUPTED);
    } finally {
      // clear the interrupt flag for the next test
      Thread.interrupted();
    }
    EtcdProcesses.awaitEnd(EtcdProcesses.all(workRoot));
    try (Stream<Path> left = Files.list(workRoot)) {
      assertThat(left.filter(Files::isDirectory)).isEmpty();
    }
  }

  private static Finding only(BenchResult result, Code code) {
    List<Finding> found =
        result.scenarios().get(0).verdict().findings().stream()
            .filter(finding -> finding.code() == code)
            .toList();
    assertThat(found).hasSize(1);
    return found.get(0);
  }

  private LocalClusters clusters() throws Exception {
    return LocalClusters.prepare(EtcdForTests.settings(EtcdForTests.any(), workRoot), Time.SYSTEM);
  }

  private static Scenario put(int members, String target, ClosedLoad load) {
    return scenario(Operation.PUT, null, members, Target.of(target), load, WINDOW);
  }

  private static Scenario range(
      int members, Consistency consistency, String target, ClosedLoad load) {
    return scenario(Operation.RANGE, consistency, members, Target.of(target), load, WINDOW);
  }

  private static Scenario scenario(
      Operation operation,
      @Nullable Consistency consistency,
      int members,
      Target target,
      ClosedLoad load,
      Duration window) {
    return new ScenarioBuilder()
        .members(members)
        .operation(operation)
        .consistency(consistency)
        .target(target)
        .load(load)
        .data(Scenarios.data(8, 256, 1_000, KeyOrder.UNIFORM, 42))
        .warmup(new Iterations(1, new IterationLength.Time(Duration.ofMillis(300))))
        .measurement(new Iterations(1, new IterationLength.Time(window)))
        .timeout(Duration.ofSeconds(5))
        .build();
  }

  private static Benchmark sharing(
      int runs, List<Scenario> scenarios, ClusterProvider clusters, RunListener listener) {
    Plan plan =
        Plans.builder(runs, scenarios)
            .with(Plan::generatorWarmup, Duration.ofMillis(300))
            .with(Plan::iterationLimit, Duration.ofSeconds(90))
            .with(Plan::freshMembers, FreshMembers.REPETITION)
            .with(Plan::warmUntilSteady, true)
            .build();
    return new Benchmark(
        plan, Plans.session("20260101T000000Z-it", clusters, "0", Time.SYSTEM, listener));
  }

  private static Benchmark benchmark(
      List<Scenario> scenarios, ClusterProvider clusters, RunListener listener) {
    Plan plan =
        Plans.builder(1, scenarios).with(Plan::iterationLimit, Duration.ofSeconds(90)).build();
    return new Benchmark(
        plan, Plans.session("20260101T000000Z-it", clusters, "0", Time.SYSTEM, listener));
  }
}
