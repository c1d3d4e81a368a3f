package org.etcdbench.core.run.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.etcdbench.cluster.ClusterProvider;
import org.etcdbench.cluster.FakeCluster;
import org.etcdbench.cluster.NoClusters;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.plan.Plans;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.BenchResult.Status;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.SeriesPoint;
import org.etcdbench.core.run.LineRecorder;
import org.etcdbench.core.run.RecordingListener;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.HeapReserve;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BenchmarkTest {
  private static final IterationLength SHORT = new IterationLength.Time(Duration.ofMillis(50));

  /** A fixed request count, so that a machine pause cannot distort the end of a window. */
  private static final IterationLength MANY = new IterationLength.Requests(20_000, false);

  private static Scenario scenario(int members, IterationLength length) {
    return Scenarios.put(members, Target.ALL, new ClosedLoad(3, 8), 1, 2, length);
  }

  private static Benchmark.End run(Plan plan, ClusterProvider clusters, LineRecorder listening) {
    return new Benchmark(plan, Plans.session("test-id", clusters, "1.2.3", Time.SYSTEM, listening))
        .run();
  }

  private static LineRecorder interruptingAt(String line) {
    Consumer<String> interrupt =
        told -> {
          if (told.equals(line)) {
            Thread.currentThread().interrupt();
          }
        };
    return new LineRecorder(interrupt);
  }

  private static List<String> runs(BenchResult result) {
    return result.scenarios().stream()
        .flatMap(
            row ->
                row.runs().stream()
                    .map(run -> "m%d r%d".formatted(row.scenario().members(), run.run())))
        .toList();
  }

  @Test
  void measuresAllThatWasAskedFor() {
    Benchmark.End end =
        run(
            Plans.of(2, scenario(3, MANY), scenario(7, MANY)),
            new NoClusters(),
            new LineRecorder());

    assertThat(end.failed()).isEmpty();
    BenchResult result = end.result();
    assertThat(result.status()).isEqualTo(Status.COMPLETE);
    assertThat(result.scenarios()).extracting(row -> row.verdict().label()).containsOnly("VALID");
    assertThat(result.valid()).isTrue();
    assertThat(result.id()).isEqualTo("test-id");
    assertThat(result.profile()).isEqualTo(Plans.SOURCE);
    assertThat(result.environment().driver()).isEqualTo("loopback");
    assertThat(result.environment().toolVersion()).isEqualTo("1.2.3");
    assertThat(result.endedAt()).isAfter(result.startedAt());
    assertThat(runs(result)).containsExactly("m3 r1", "m3 r2", "m7 r1", "m7 r2");
    for (ScenarioResult row : result.scenarios()) {
      assertThat(row.requests()).isEqualTo(2 * 2 * 20_000);
      assertThat(row.errors()).isZero();
      assertThat(row.okPerSec()).isGreaterThan(1000);
      assertThat(row.littlesLawPct()).isBetween(-2.0, 2.0);
    }
  }

  @Test
  void measuresForAsLongAsAskedFor() {
    BenchResult result =
        run(Plans.of(2, scenario(3, SHORT)), new NoClusters(), new LineRecorder()).result();

    assertThat(result.status()).isEqualTo(Status.COMPLETE);
    assertThat(result.scenarios().get(0).runs())
        .flatExtracting(run -> run.measured())
        .hasSize(4)
        .extracting(IterationResult::windowNs)
        .allSatisfy(ns -> assertThat(ns).isGreaterThanOrEqualTo(50_000_000L));
  }

  @Test
  void notifiesItsListenerInOrder() {
    LineRecorder listening = new LineRecorder();

    run(Plans.of(2, scenario(3, SHORT), scenario(7, SHORT)), new NoClusters(), listening);

    assertThat(listening.lines())
        .filteredOn(line -> line.startsWith("run "))
        .containsExactly(
            "run 1/4: m3 r1",
            "run ended: m3 r1",
            "run 2/4: m7 r1",
            "run ended: m7 r1",
            "run 3/4: m7 r2",
            "run ended: m7 r2",
            "run 4/4: m3 r2",
            "run ended: m3 r2");
    assertThat(listening.lines().subList(0, 10))
        .containsExactly(
            "run 1/4: m3 r1",
            "connected m1=1 m2=1 m3=1",
            "started WARMUP 1",
            "ended WARMUP 1",
            "started MEASUREMENT 1",
            "ended MEASUREMENT 1",
            "intervals of run 1, MEASUREMENT 1",
            "started MEASUREMENT 2",
            "ended MEASUREMENT 2",
            "intervals of run 1, MEASUREMENT 2");
    assertThat(listening.results()).extracting(BenchResult::status).containsOnly(Status.PARTIAL);
    assertThat(listening.results())
        .extracting(BenchmarkTest::runs)
        .containsExactly(
            List.of("m3 r1"),
            List.of("m3 r1", "m7 r1"),
            List.of("m3 r1", "m7 r1", "m7 r2"),
            List.of("m3 r1", "m3 r2", "m7 r1", "m7 r2"));
  }

  @Test
  void keepsWhatWasMeasuredWhenItIsInterrupted() {
    Benchmark.End end =
        run(
            Plans.of(2, scenario(3, SHORT), scenario(7, SHORT)),
            new NoClusters(),
            interruptingAt("run 2/4: m7 r1"));

    assertThat(end.failed()).isEmpty();
    assertThat(end.result().status()).isEqualTo(Status.INTERRUPTED);
    assertThat(end.result().valid()).isFalse();
    assertThat(runs(end.result())).containsExactly("m3 r1", "m7 r1");
    assertThat(end.result().scenarios().get(0).verdict().findings())
        .extracting(Finding::code)
        .doesNotContain(Code.INTERRUPTED);
    assertThat(end.result().scenarios().get(1).verdict().findings())
        .contains(new Finding(Code.INTERRUPTED, "during warm-up: the run was interrupted"))
        .filteredOn(Finding::invalidates)
        .hasSize(1);
    assertThat(Thread.currentThread().isInterrupted()).isFalse();
  }

  @Test
  void hasAResultEvenIfItIsInterruptedWhileTheGeneratorWarmsUp() {
    Benchmark.End end =
        run(
            Plans.warmed(Duration.ofMillis(50), scenario(3, SHORT)),
            new NoClusters(),
            interruptingAt("generator warm-up 50ms"));

    assertThat(end.result().status()).isEqualTo(Status.INTERRUPTED);
    assertThat(end.result().scenarios()).isEmpty();
  }

  @Test
  void keepsWhatWasMeasuredWhenNoMoreClustersCanBeHad() {
    Scripted clusters = new Scripted(3, "");

    Benchmark.End end =
        run(Plans.of(2, scenario(3, SHORT), scenario(7, SHORT)), clusters, new LineRecorder());

    assertThat(end.failed()).contains("no cluster 3 could be had");
    assertThat(end.result().status()).isEqualTo(Status.FAILED);
    assertThat(runs(end.result())).containsExactly("m3 r1", "m7 r1");
    assertThat(clusters.opened).allMatch(FakeCluster::closed).hasSize(2);
  }

  @Test
  void stopsTheLoadAndKeepsEarlierRunsWhenAnotherThreadRunsOutOfMemory() {
    Scripted clusters = new Scripted(100, "");
    AtomicInteger connected = new AtomicInteger();
    Runnable inSecondRun =
        () -> {
          if (connected.incrementAndGet() == 2) {
            HeapReserve.giveUp();
          }
        };
    IterationLength endless = new IterationLength.Requests(1L << 39, false);

    Benchmark.End end =
        new Benchmark(
                Plans.of(2, scenario(3, SHORT), scenario(7, endless)),
                Plans.session(
                    "test-id",
                    clusters,
                    "1.2.3",
                    Time.SYSTEM,
                    new RecordingListener(RecordingListener.Moment.CONNECTED, inSecondRun)))
            .run();

    assertThat(end.result().status()).isEqualTo(Status.FAILED);
    assertThat(end.failure()).containsOnlyOnce("-Xmx");
    assertThat(runs(end.result())).containsExactly("m3 r1", "m7 r1");
    assertThat(end.result().scenarios().get(1).verdict().label()).isEqualTo("RUN_FAILED");
    assertThat(clusters.opened).allMatch(FakeCluster::closed).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"run 2/4: m7 r1", "connected m1=1 m2=1 m3=1", "run ended: m3 r1"})
  void closesItsClustersAndNamesWhatIsLeftWhenItsOwnThreadRunsOutOfMemory(String line) {
    Scripted clusters = new Scripted(100, "", cluster -> cluster.cannotBeTidied("its keys stay"));
    AtomicBoolean measured = new AtomicBoolean();
    Consumer<String> fail =
        now -> {
          measured.compareAndSet(false, now.equals("run ended: m3 r1"));
          if (measured.get() && now.equals(line)) {
            throw new OutOfMemoryError("Java heap space");
          }
        };

    Benchmark.End end =
        run(Plans.of(2, scenario(3, SHORT), scenario(7, SHORT)), clusters, new LineRecorder(fail));

    assertThat(end.result().status()).isEqualTo(Status.FAILED);
    assertThat(end.failure()).containsOnlyOnce("-Xmx");
    assertThat(end.failed().orElseThrow().contains("its keys stay"))
        .isEqualTo(clusters.opened.size() == 2);
    assertThat(runs(end.result())).containsExactly("m3 r1");
    assertThat(clusters.opened).allMatch(FakeCluster::closed);
  }

  @Test
  void keepsWhatALongRunSavedBeforeItFailed() {
    AtomicLong skippedNs = new AtomicLong();
    List<BenchResult> saved = new ArrayList<>();
    RunListener listener =
        new RunListener() {
          @Override
          public void iterationEnded(Scenario scenario, IterationResult iteration) {
            skippedNs.addAndGet(Duration.ofSeconds(70).toNanos());
          }

          @Override
          public void runProgressed(
              Scenario scenario, int run, List<SeriesPoint> points, BenchResult soFar) {
            saved.add(soFar);
            throw new OutOfMemoryError("Java heap space");
          }
        };
    Plan plan = Plans.of(1, scenario(3, MANY));

    BenchResult result =
        new Benchmark(
                plan, Plans.session("id", new NoClusters(), "1", new Ahead(skippedNs), listener))
            .run()
            .result();

    assertThat(saved).extracting(BenchResult::status).containsExactly(Status.PARTIAL);
    assertThat(result.status()).isEqualTo(Status.FAILED);
    for (BenchResult one : List.of(saved.get(0), result)) {
      assertThat(one.scenarios().get(0).requests()).isEqualTo(20_000);
      assertThat(one.scenarios().get(0).verdict().label()).isEqualTo("INTERRUPTED");
    }
  }

  /** The system's time, which a test can move on. */
  private record Ahead(AtomicLong byNs) implements Time {
    @Override
    public long nanoTime() {
      return SYSTEM.nanoTime() + byNs.get();
    }

    @Override
    public Instant now() {
      return SYSTEM.now().plusNanos(byNs.get());
    }

    @Override
    public void sleep(Duration duration) throws InterruptedException {
      SYSTEM.sleep(duration);
    }

    @Override
    public void sleepUntil(long atNs) throws InterruptedException {
      SYSTEM.sleepUntil(atNs - byNs.get());
    }
  }

  @Test
  void reportsMeasurementsBeforeCleanup() {
    LineRecorder listening = new LineRecorder();
    List<List<String>> atTidying = new ArrayList<>();
    Scripted clusters =
        new Scripted(
            100,
            "",
            cluster -> {
              cluster.cannotBeTidied("its keys stay");
              cluster.whenTidied(
                  () ->
                      atTidying.add(
                          listening.measured().stream().flatMap(m -> runs(m).stream()).toList()));
            });

    Benchmark.End end = run(Plans.of(1, scenario(3, SHORT)), clusters, listening);

    assertThat(atTidying).containsExactly(List.of("m3 r1"));
    assertThat(listening.measured()).extracting(BenchResult::status).containsOnly(Status.PARTIAL);
    assertThat(runs(end.result())).containsExactly("m3 r1");
    assertThat(end.result().scenarios().get(0).verdict().findings())
        .contains(new Finding(Code.LEFT_BEHIND, "its keys stay"));
  }

  @Test
  void saysWhatARunThatFailedLeftBehind() {
    Scripted clusters =
        new Scripted(
            100,
            "",
            cluster -> {
              cluster.cannotBePrefilled("no leader");
              cluster.cannotBeTidied("cannot delete the keys under /p/");
            });

    Benchmark.End end =
        run(
            Plans.of(1, Scenarios.range(Consistency.LINEARIZABLE, Scenarios.DATA)),
            clusters,
            new LineRecorder());

    assertThat(end.result().status()).isEqualTo(Status.FAILED);
    assertThat(end.failed()).contains("no leader; cannot delete the keys under /p/");
  }

  @Test
  void saysWhatWasDoneToMembersOfARunThatFailed() {
    LineRecorder listening = new LineRecorder();
    Scripted clusters =
        new Scripted(
            100,
            "",
            cluster -> {
              cluster.cannotBePrefilled("no leader");
              cluster.doneWhenTidied("history was compacted up to revision 9");
            });

    run(
        Plans.of(1, Scenarios.range(Consistency.LINEARIZABLE, Scenarios.DATA)),
        clusters,
        listening);

    assertThat(listening.lines()).contains("aftermath: history was compacted up to revision 9");
  }

  @Test
  void retriesAnInterruptedCleanup() {
    List<String> tidied = new ArrayList<>();
    Scripted clusters =
        new Scripted(
            100,
            "",
            cluster -> {
              cluster.cannotBeTidied("interrupted");
              cluster.whenTidied(
                  () -> {
                    tidied.add("once");
                    if (tidied.size() == 1) {
                      Thread.currentThread().interrupt();
                    } else {
                      cluster.cannotBeTidied(null);
                    }
                  });
            });

    Benchmark.End end = run(Plans.of(1, scenario(3, SHORT)), clusters, new LineRecorder());

    assertThat(tidied).hasSize(2);
    assertThat(Thread.interrupted()).isTrue();
    assertThat(end.result().scenarios().get(0).verdict().findings())
        .extracting(Finding::code)
        .doesNotContain(Code.LEFT_BEHIND);
  }

  @Test
  void reportsUnavailableClusterInformation() {
    Scripted clusters =
        new Scripted(100, "", cluster -> cluster.lookNext(cluster.look(null), cluster.look(null)));

    Benchmark.End end = run(Plans.of(1, scenario(3, SHORT)), clusters, new LineRecorder());

    assertThat(end.result().scenarios().get(0).verdict().findings())
        .filteredOn(finding -> finding.code() == Code.NOT_TOLD)
        .singleElement()
        .extracting(Finding::message)
        .asString()
        .startsWith("could not retrieve the alarms, ");
  }

  @Test
  void warmsTheGeneratorOnTheSmallestClusterFirst() {
    Scripted clusters = new Scripted(100, "ext4");
    LineRecorder listening = new LineRecorder();

    Benchmark.End end =
        run(
            Plans.warmed(Duration.ofMillis(500), scenario(7, SHORT), scenario(3, SHORT)),
            clusters,
            listening);

    assertThat(end.failed()).isEmpty();
    assertThat(clusters.asked)
        .containsExactly(
            "3 warmup",
            "7 " + scenario(7, SHORT).id() + ".r1",
            "3 " + scenario(3, SHORT).id() + ".r1");
    assertThat(listening.lines()).startsWith("generator warm-up 500ms", "run 1/2: m7 r1");
    assertThat(clusters.opened).allMatch(FakeCluster::closed);
    assertThat(end.result().environment().etcdVersion()).isEqualTo("3.5.16");
  }

  @Test
  void notesWhatLimitsTheUseOfItsNumbers() {
    assertThat(notes("tmpfs"))
        .containsExactly(
            new Finding(Code.SHARED_HOST, "all on one machine"),
            new Finding(
                Code.DATA_IN_MEMORY,
                "the members' data is on tmpfs, so fsync does not reach a disk"),
            new Finding(
                Code.NO_MEMBERS,
                "no requests were sent to etcd: the results measure only the load generator"));
    assertThat(notes("ext4"))
        .extracting(Finding::code)
        .containsExactly(Code.SHARED_HOST, Code.NO_MEMBERS);
  }

  private static List<Finding> notes(String fileSystem) {
    Plan plan = Plans.of(2, scenario(3, SHORT));
    ScenarioResult row =
        run(plan, new Scripted(100, fileSystem), new LineRecorder()).result().scenarios().get(0);
    Stream<Finding> findings = row.verdict().findings().stream();
    return findings
        .filter(finding -> !finding.invalidates())
        // these depend on the host and the JVM, and have their own tests
        .filter(finding -> finding.code() != Code.GENERATOR_PAUSED)
        .filter(finding -> finding.code() != Code.GENERATOR_COMPILING)
        .toList();
  }

  @Test
  void cutsOffAnIterationThatTakesTooLong() {
    LineRecorder listening = new LineRecorder();
    Plan plan =
        Plans.limited(
            Duration.ofMillis(60), scenario(3, new IterationLength.Requests(1L << 39, false)));

    Benchmark.End end = run(plan, new NoClusters(), listening);

    assertThat(end.result().status()).isEqualTo(Status.COMPLETE);
    assertThat(end.result().valid()).isFalse();
    assertThat(end.result().scenarios().get(0).verdict().label()).isEqualTo("TIMED_OUT");
    assertThat(listening.lines())
        .endsWith("ended WARMUP 1", "went wrong: m3 r1", "run ended: m3 r1");
  }

  @Test
  void failsWhenATargetIsNoMember() {
    LineRecorder listening = new LineRecorder();
    Scenario wrong = Scenarios.put(3, Target.of("m4"), new ClosedLoad(1, 1), 0, 1, SHORT);

    Benchmark.End end = run(Plans.of(1, wrong), new NoClusters(), listening);

    assertThat(end.result().status()).isEqualTo(Status.FAILED);
    assertThat(end.failed())
        .contains("target m4 matches none of the reachable members: m1, m2, m3; the leader is m1");
    assertThat(listening.lines()).containsExactly("run 1/1: m3 r1", "went wrong: m3 r1");
  }
}
