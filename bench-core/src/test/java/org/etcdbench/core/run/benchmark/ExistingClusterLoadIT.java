package org.etcdbench.core.run.benchmark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.EtcdProcesses;
import org.etcdbench.cluster.RawEtcd;
import org.etcdbench.cluster.binary.VersionPrefix;
import org.etcdbench.cluster.existing.ExistingClusters;
import org.etcdbench.cluster.existing.ExistingSettings;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.cluster.metrics.FactsFromMetrics;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.observe.probe.LatencyLimit;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.plan.Plans;
import org.etcdbench.core.plan.StopRules;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.BenchResult.Status;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ServerCount;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.Await;
import org.etcdbench.testing.tier.SystemTest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks the load on an existing cluster, and the rules that stop it. */
@SystemTest
class ExistingClusterLoadIT {
  @TempDir(factory = EtcdForTests.TempDirs.class)
  private static Path workRoot;

  private static LocalClusters local;
  private static Cluster cluster;

  @BeforeAll
  static void startTheirMembers() throws Exception {
    local = LocalClusters.prepare(EtcdForTests.settings(EtcdForTests.any(), workRoot), Time.SYSTEM);
    cluster = local.open(3, "theirs");
  }

  @AfterAll
  static void endTheirMembers() throws Exception {
    cluster.close();
    local.close();
  }

  private static Scenario scenario(
      Operation operation, @Nullable Consistency consistency, IterationLength length) {
    return new ScenarioBuilder()
        .members(3)
        .operation(operation)
        .ttl(operation.hasLeases() ? Settings.TTL.defaultFor(operation) : null)
        .consistency(consistency)
        .data(Scenarios.data(8, 100, 100, KeyOrder.SEQUENTIAL, 42))
        .warmup(new Iterations(0, new IterationLength.Requests(1, false)))
        .measurement(new Iterations(1, length))
        .timeout(Duration.ofSeconds(5))
        .build();
  }

  private static Benchmark.End run(
      Scenario scenario,
      Duration generatorWarmup,
      int runs,
      StopRules stopRules,
      RunListener listener) {
    Plan plan =
        Plans.builder(runs, List.of(scenario))
            .with(Plan::source, Plans.SOURCE)
            .with(Plan::maxErrorPct, 100)
            .with(Plan::generatorWarmup, generatorWarmup)
            .with(Plan::iterationLimit, Duration.ofSeconds(60))
            .with(Plan::stopRules, stopRules)
            .build();
    ExistingClusters theirs =
        new ExistingClusters(
            new ExistingSettings(
                cluster.endpoints().stream().map(Endpoint::uri).toList(),
                "it",
                false,
                Set.of(),
                ExistingSettings.MODERATE_HASH_BYTES,
                0,
                VersionPrefix.ANY,
                null,
                false),
            Access.OPEN,
            new FactsFromMetrics(Access.OPEN, Time.SYSTEM),
            Time.SYSTEM);
    return new Benchmark(plan, Plans.session("it", theirs, "0", Time.SYSTEM, listener)).run();
  }

  private static RunResult onlyRun(Benchmark.End end) {
    assertThat(end.result().scenarios()).hasSize(1);
    assertThat(end.result().scenarios().get(0).runs()).hasSize(1);
    return end.result().scenarios().get(0).runs().get(0);
  }

  private static long leases(RawEtcd raw) {
    try {
      return raw.leases();
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private static boolean leads(Endpoint member) {
    try (RawEtcd raw = new RawEtcd(member)) {
      return raw.leads();
    }
  }

  private static String member(boolean leader) {
    return cluster.endpoints().stream()
        .filter(endpoint -> leads(endpoint) == leader)
        .findFirst()
        .orElseThrow()
        .member();
  }

  /** Runs an action once the measured load has written, so that the run has a result to keep. */
  private static class DuringTheLoad implements RunListener {
    private final Callable<?> action;
    private CompletableFuture<?> done =
        CompletableFuture.failedFuture(new AssertionError("no load"));

    DuringTheLoad(Callable<?> action) {
      this.action = action;
    }

    @Override
    public void iterationStarted(Scenario scenario, IterationResult.Kind kind, int index) {
      long before = cluster.control().revision();
      done = CompletableFuture.runAsync(() -> act(before), task -> new Thread(task).start());
    }

    private void act(long revisionBefore) {
      try {
        Await.until("the load", () -> cluster.control().revision() > revisionBefore + 10);
        action.call();
      } catch (Exception e) {
        throw new AssertionError(e);
      }
    }

    void requireDone() {
      done.join();
    }
  }

  /** The next test needs all members. */
  @AfterEach
  void resumeAllMembers() {
    EtcdProcesses.etcds(workRoot).forEach(EtcdProcesses::resume);
  }

  @Test
  void writesNoMoreThanTheTableShowsHoweverLongTheGeneratorIsWarmed() throws Exception {
    try (RawEtcd raw = new RawEtcd(cluster.endpoints().get(0))) {
      long before = raw.revision();

      Benchmark.End end =
          run(
              scenario(Operation.PUT, null, new IterationLength.Requests(200, false)),
              Duration.ofSeconds(1),
              1,
              StopRules.NEVER,
              new RunListener() {});

      assertThat(end.failed()).isEmpty();
      long shown = onlyRun(end).ok().count();
      assertThat(shown).isEqualTo(200);
      // the put that opens the window makes a revision too, and so does the deletion of all keys
      assertThat(raw.revision() - before).isEqualTo(shown + 2);
      assertThat(raw.count()).isZero();
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"PUT", "LOCK"})
  void deletesKeysAndLeasesBeforeItSavesAnInterruptedLoad(Operation operation) throws Exception {
    try (RawEtcd raw = new RawEtcd(cluster.endpoints().get(0))) {
      long leasesBefore = leases(raw);
      List<Long> left = new ArrayList<>();
      DuringTheLoad listener =
          new DuringTheLoad(Executors.callable(Thread.currentThread()::interrupt)) {
            @Override
            public void iterationEnded(Scenario scenario, IterationResult iteration) {
              left.add(raw.count());
              left.add(leases(raw) - leasesBefore);
            }
          };
      IterationLength length = new IterationLength.Time(Duration.ofSeconds(50));

      Benchmark.End end =
          run(scenario(operation, null, length), Duration.ZERO, 1, StopRules.NEVER, listener);

      listener.requireDone();
      assertThat(left).containsExactly(0L, 0L);
      assertThat(end.result().status()).isEqualTo(BenchResult.Status.INTERRUPTED);
      assertThat(onlyRun(end).ok().count()).isPositive();
    }
  }

  @Test
  void endsWhenOtherClientsWaitTooLong() {
    ProcessHandle follower = EtcdProcesses.member(workRoot, member(false));
    DuringTheLoad listener =
        new DuringTheLoad(Executors.callable(() -> EtcdProcesses.pause(follower))) {
          @Override
          public void iterationEnded(Scenario scenario, IterationResult iteration) {
            requireDone();
            EtcdProcesses.resume(follower);
          }
        };

    // a busy machine can exceed the default of 100 ms before the member is paused
    StopRules rules = new StopRules(true, List.of(LatencyLimit.parse("p99>1s")));

    Duration planned = Duration.ofSeconds(50);
    Scenario puts = scenario(Operation.PUT, null, new IterationLength.Time(planned));
    Benchmark.End end = run(puts, Duration.ZERO, 3, rules, listener);

    assertThat(end.result().status()).isEqualTo(Status.FAILED);
    assertThat(end.failed())
        .hasValueSatisfying(
            text ->
                assertThat(text)
                    .startsWith(
                        "stopped after run 1 of 3, to protect the cluster's other clients: "));
    RunResult run = onlyRun(end);
    assertThat(run.findings())
        .filteredOn(finding -> finding.code() == Code.PROBE_LATENCY)
        .singleElement()
        .extracting(Finding::message)
        .asString()
        .startsWith("2 of the last ")
        .contains(" exceeded stop-if p99>1s: max ");
    assertThat(run.ok().count()).isPositive();
    assertThat(Duration.ofNanos(run.iterations().get(0).windowNs())).isLessThan(planned);
  }

  @Test
  void countsItsSeparateReadsAmongThoseThatMembersServed() throws Exception {
    StopRules patient = new StopRules(true, List.of(LatencyLimit.parse("max>9s")));
    Scenario reads =
        scenario(
            Operation.RANGE,
            Consistency.SERIALIZABLE,
            new IterationLength.Time(Duration.ofSeconds(4)));

    RunResult run = onlyRun(run(reads, Duration.ZERO, 1, patient, new RunListener() {}));

    ServerCount counted = run.observations().orElseThrow().countedByServer().orElseThrow();
    long probeReads = counted.client() - run.ok().count();
    // the probe also reads while the counters are scraped, and the load may end with one in flight
    assertThat(probeReads).isGreaterThan(1);
    assertThat(run.observations().map(Observations::probeReads).orElseThrow().count())
        .isBetween(1L, probeReads);
    assertThat(Math.abs(counted.server() - counted.client())).isLessThan(probeReads);
  }

  @Test
  void summarizesNoProbeThatPrecededTheLoad() {
    AtomicLong readsBeforeLoad = new AtomicLong();
    List<String> summaries = new ArrayList<>();
    RunListener slowStart =
        new RunListener() {
          @Override
          public void connected(List<String> pinned) {
            long before = reads();
            assertThatCode(() -> Await.until("probes", () -> reads() >= before + 10))
                .doesNotThrowAnyException();
            readsBeforeLoad.set(reads());
          }

          @Override
          public void otherClients(String waited) {
            // one probe may not have reached its member yet
            assertThat(Long.parseLong(waited.replaceAll(".*\\((\\d+) reads?\\)", "$1")))
                .isLessThanOrEqualTo(reads() - readsBeforeLoad.get() + 1);
            summaries.add(waited);
          }
        };

    run(
        scenario(Operation.PUT, null, new IterationLength.Time(Duration.ofSeconds(2))),
        Duration.ZERO,
        1,
        StopRules.parse(List.of("p99>9s")),
        slowStart);

    assertThat(summaries).hasSize(1);
  }

  private static long reads() {
    long reads = 0;
    for (Endpoint member : cluster.endpoints()) {
      try (RawEtcd raw = new RawEtcd(member)) {
        reads += raw.started("Range");
      } catch (Exception e) {
        throw new AssertionError(e);
      }
    }
    return reads;
  }
}
