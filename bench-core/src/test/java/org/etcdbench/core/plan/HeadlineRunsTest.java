package org.etcdbench.core.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterProvider;
import org.etcdbench.cluster.FakeCluster;
import org.etcdbench.core.load.record.IntervalRecording;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Fingerprint;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.run.Session;
import org.etcdbench.core.run.benchmark.Benchmark;
import org.etcdbench.core.run.benchmark.InTurn;
import org.etcdbench.core.run.benchmark.RepeatedBenchmark;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.CpuShare;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.MemberMachine;
import org.etcdbench.core.scenario.Pairing;
import org.etcdbench.core.scenario.PeerDelay;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.core.scenario.WhatIf;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.RecordBuilder;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which runs a comparison of sizes gets, with and without CPU limits. */
class HeadlineRunsTest {
  private static final IterationLength SHORT = new IterationLength.Time(Duration.ofMillis(20));
  private static final MemberCpus QUOTA =
      new MemberCpus(0.1, "by a test", MemberCpus.Method.SIMULTANEOUS_QUOTA);
  private static final MemberCpus DEDICATED =
      new MemberCpus(1.0, "by a test", MemberCpus.Method.DEDICATED);
  private static final MemberCpus UNAVAILABLE = new MemberCpus(null, "not available", null);
  private static final Plan PLAN = plan(test(3, 1), test(7, 1), test(3, 32), test(7, 32));

  private final List<FakeCluster> onOneCpu = new CopyOnWriteArrayList<>();
  private boolean slowDisk;

  private static Scenario test(int members, int clients) {
    return Scenarios.put(members, Target.ALL, new ClosedLoad(1, clients), 0, 1, SHORT);
  }

  /** Has 3 runs for the headline and 1 for other tests, or else 2 for every test. */
  private static Plan plan(Scenario... tests) {
    return plan(new SizeRuns(3, 1), tests);
  }

  private static Plan plan(SizeRuns sizeRuns, Scenario... tests) {
    return plan(sizeRuns, FreshMembers.TEST, tests);
  }

  private static Plan plan(SizeRuns sizeRuns, FreshMembers fresh, Scenario... tests) {
    Plan plan = Plans.of(2, tests);
    return RecordBuilder.copyOf(plan)
        .with(Plan::observe, ObserveSettings.DEFAULT)
        .with(
            Plan::machine,
            new MemberMachine(
                CpuShare.Rule.EQUAL, PeerDelay.NONE, Pairing.SIMULTANEOUS, WhatIf.NONE))
        .with(Plan::freshMembers, fresh)
        .with(Plan::warmUntilSteady, false)
        .with(Plan::forked, false)
        .with(Plan::sizeRuns, sizeRuns)
        .build();
  }

  private Session session(MemberCpus cpus, RunListener listener) {
    return Plans.session(
        "test-id",
        new Clusters(cpus, new CopyOnWriteArrayList<>(), onOneCpu, slowDisk),
        "1.2.3",
        Time.SYSTEM,
        listener);
  }

  private BenchResult run(Plan plan, MemberCpus cpus) {
    return new Benchmark(plan, session(cpus, new RunListener() {})).run().result();
  }

  private static List<Integer> runs(BenchResult result) {
    return result.scenarios().stream().map(ScenarioResult::runCount).toList();
  }

  private static List<Integer> oneCpuRuns(BenchResult result) {
    return result.scenarios().stream()
        .map(row -> Optional.ofNullable(row.onOneCpu()).map(ScenarioResult::runCount).orElse(0))
        .toList();
  }

  @Test
  void dedicatedCpusKeepTheirMeasuredRunsAndAlsoGetExtraRuns() {
    BenchResult result = run(PLAN, DEDICATED);

    assertThat(runs(result)).containsExactly(1, 1, 3, 3);
    assertThat(oneCpuRuns(result)).containsExactly(0, 0, 3, 3);
    assertThat(Fingerprint.of(result).mismatches(Fingerprint.of(run(PLAN.withRuns(3), DEDICATED))))
        .isEmpty();
  }

  @Test
  void noMemberOfAnExtraRunIsAliveDuringAMeasuredRun() {
    List<Long> alive = new ArrayList<>();
    RunListener listener =
        new RunListener() {
          @Override
          public void runStarted(Scenario scenario, int run, int position, int total) {
            alive.add(onOneCpu.stream().filter(cluster -> !cluster.closed()).count());
          }

          @Override
          public void oneCpuRunStarted(Scenario scenario, int run, int position, int total) {
            // the default would report it as a measured run
          }
        };
    Plan sharing =
        plan(
            new SizeRuns(3, 1), FreshMembers.REPETITION, PLAN.scenarios().toArray(Scenario[]::new));

    new Benchmark(sharing, session(DEDICATED, listener)).run();

    assertThat(onOneCpu).hasSize(6);
    assertThat(alive).hasSize(8).containsOnly(0L);
  }

  @Test
  void reportsTheFirstExtraRunsOnceBeforeThePartialResultHasThem() {
    List<BenchResult> partial = new ArrayList<>();
    List<BenchResult> reported = new ArrayList<>();
    RunListener listener =
        new RunListener() {
          @Override
          public void runEnded(Scenario scenario, RunResult run, BenchResult soFar) {
            partial.add(soFar);
          }

          @Override
          public void firstOneCpuRunsEnded(BenchResult extraRuns) {
            assertThat(partial).hasSize(2).allMatch(soFar -> soFar.scenarios().isEmpty());
            reported.add(extraRuns);
          }
        };

    new Benchmark(PLAN, session(QUOTA, listener)).run();

    assertThat(reported).hasSize(1);
    assertThat(runs(reported.get(0))).containsExactly(0, 0);
    assertThat(oneCpuRuns(reported.get(0))).containsExactly(1, 1);
  }

  @Test
  void equalSharesNeedNoExtraRunsWithoutSizeRuns() {
    assertThat(runs(run(PLAN.withoutSizeRuns(), DEDICATED))).containsOnly(2);
    assertThat(runs(run(PLAN.withoutSizeRuns(), QUOTA))).containsOnly(2);
    assertThat(onOneCpu).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theHeadlineRunsAreExtraRunsOnOneCpuWithOrWithoutAQuota(boolean quota) {
    BenchResult result = run(PLAN, quota ? QUOTA : UNAVAILABLE);

    assertThat(runs(result)).containsExactly(1, 1, 1, 1);
    assertThat(oneCpuRuns(result)).containsExactly(0, 0, 3, 3);
    assertThat(onOneCpu).hasSize(6).allMatch(FakeCluster::closed);
  }

  @Test
  void equalSizeRunsGiveBothMeasuredAndExtraRunsUnderAQuota() {
    BenchResult result = run(plan(new SizeRuns(2, 2), test(3, 32), test(7, 32)), QUOTA);

    assertThat(runs(result)).containsExactly(2, 2);
    assertThat(oneCpuRuns(result)).containsExactly(2, 2);
  }

  @Test
  void extraRunsKeepTheResultComparableWithOneThatHasNone() {
    BenchResult with = run(PLAN, UNAVAILABLE);
    BenchResult without = run(PLAN.withoutSizeRuns(), MemberCpus.SHARED_ON_REQUEST);

    assertThat(oneCpuRuns(without)).containsOnly(0);
    assertThat(Fingerprint.of(with).mismatches(Fingerprint.of(without))).isEmpty();
  }

  @Test
  void aSingleSizeGetsTheOrdinaryNumberOfRuns() {
    BenchResult result = run(plan(test(3, 1), test(3, 32)), UNAVAILABLE);

    assertThat(runs(result)).containsExactly(2, 2);
    assertThat(onOneCpu).isEmpty();
  }

  @Test
  void comparedVariantsGetNoExtraRuns() {
    Plan plan = plan(test(3, 32), test(7, 32)).withoutSizeRuns();
    Session session = session(UNAVAILABLE, new RunListener() {});

    List<Benchmark.End> ends =
        InTurn.run(List.of(new Benchmark(plan, session), new Benchmark(plan, session)));

    assertThat(ends).allSatisfy(end -> assertThat(runs(end.result())).containsExactly(2, 2));
    assertThat(onOneCpu).isEmpty();
  }

  @Test
  void extraRunsAreCountedButAddNoLatenciesToTheLog() {
    List<String> events = new ArrayList<>();
    RunListener listener =
        new RunListener() {
          @Override
          public void runStarted(Scenario scenario, int run, int position, int total) {
            events.add(position + "/" + total);
          }

          @Override
          public void oneCpuRunStarted(Scenario scenario, int run, int position, int total) {
            events.add(position + "/" + total + " extra");
          }

          @Override
          public void intervals(
              Scenario scenario, int run, IterationResult iteration, List<IntervalRecording> all) {
            events.add("log");
          }
        };

    new Benchmark(plan(test(3, 32), test(7, 32)), session(UNAVAILABLE, listener)).run();

    assertThat(events)
        .containsExactly(
            "1/8 extra",
            "2/8 extra",
            "3/8",
            "log",
            "4/8",
            "log",
            "5/8 extra",
            "6/8 extra",
            "7/8 extra",
            "8/8 extra");
  }

  @Test
  void resumingAddsTheMissingExtraRuns() {
    BenchResult stored = run(PLAN, UNAVAILABLE).withFirstRuns(2);
    Session session = session(UNAVAILABLE, new RunListener() {});

    BenchResult result =
        new RepeatedBenchmark(PLAN, PLAN, PLAN.source(), session, Optional.of(stored))
            .run(2, (soFar, done) -> PLAN.repetitions())
            .result();

    assertThat(oneCpuRuns(stored)).containsExactly(0, 0, 2, 2);
    assertThat(runs(result)).containsExactly(1, 1, 1, 1);
    assertThat(Objects.requireNonNull(result.scenarios().get(3).onOneCpu()).runs())
        .extracting(RunResult::run, RunResult::position)
        .containsExactly(tuple(1, 2), tuple(2, 7), tuple(3, 10));
  }

  @Test
  void storesThatTheMembersOfExtraRunsDidNotSyncAndStaysComparable() {
    BenchResult syncing = run(PLAN, UNAVAILABLE);
    slowDisk = true;
    BenchResult without = run(PLAN, UNAVAILABLE);

    assertThat(syncing.environment().extraRunsWithoutSyncs()).isFalse();
    assertThat(without.environment().extraRunsWithoutSyncs()).isTrue();
    assertThat(run(PLAN.withoutSizeRuns(), QUOTA).environment().extraRunsWithoutSyncs()).isNull();
    assertThat(Fingerprint.of(without)).isEqualTo(Fingerprint.of(syncing));
  }

  @Test
  @QuickSystemTest
  void extraRunsSurviveSavingAndLoading(@TempDir Path folder) throws IOException {
    try (ResultStore store = ResultStore.create(folder, Time.SYSTEM.now(), "sizes")) {
      Clusters clusters = new Clusters(UNAVAILABLE, new CopyOnWriteArrayList<>(), onOneCpu, false);
      store.finish(
          new Benchmark(
                  PLAN,
                  Plans.session(store.id(), clusters, "1.2.3", Time.SYSTEM, new RunListener() {}))
              .run()
              .result());

      assertThat(oneCpuRuns(ResultStore.load(store.directory()))).containsExactly(0, 0, 3, 3);
      assertThat(ResultStore.loadSummary(store.directory()).scenarios()).hasSize(4);
    }
  }

  /** Fake clusters, with a view for one CPU. */
  private record Clusters(
      MemberCpus cpus, List<FakeCluster> opened, List<FakeCluster> openedOnOneCpu, boolean slowDisk)
      implements ClusterProvider {

    @Override
    public String describe() {
      return "fakes";
    }

    @Override
    public String etcdOrigin() {
      return "";
    }

    @Override
    public String dataFileSystem() {
      return "ext4";
    }

    @Override
    public Optional<MemberCpus> memberCpus() {
      return Optional.of(cpus);
    }

    @Override
    public Optional<ClusterProvider> onOneCpu() {
      return Optional.of(new Clusters(cpus, openedOnOneCpu, openedOnOneCpu, slowDisk));
    }

    @Override
    public Optional<Boolean> oneCpuWithoutSyncs() {
      return Optional.of(slowDisk);
    }

    @Override
    public Cluster open(int members, String name) {
      FakeCluster cluster = new FakeCluster(members);
      opened.add(cluster);
      return cluster;
    }

    @Override
    public void close() {
      // nothing to release
    }
  }
}
