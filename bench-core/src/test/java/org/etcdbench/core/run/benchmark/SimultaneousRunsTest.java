package org.etcdbench.core.run.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.ClusterProvider;
import org.etcdbench.cluster.FakeCluster;
import org.etcdbench.core.load.record.RequestListener;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.plan.Plans;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.BenchResult.Status;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.run.LineRecorder;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.core.time.Time;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SimultaneousRunsTest {

  private static final IterationLength SHORT = new IterationLength.Time(Duration.ofMillis(50));
  private static final Plan BOTH_SIZES = Plans.of(1, test(3, 32), test(7, 32));

  private final QuotaClusters clusters = new QuotaClusters();

  private static Scenario test(int members, int clients) {
    return Scenarios.put(members, Target.ALL, new ClosedLoad(1, clients), 0, 1, SHORT);
  }

  private Benchmark.End run(Plan plan, RunListener listener) {
    return new Benchmark(plan, Plans.session("test-id", clusters, "1.2.3", Time.SYSTEM, listener))
        .run();
  }

  @Test
  void measuresBothSizesAtTheSameTime() {
    Phaser both = new Phaser(2);
    RunListener meeting =
        new RunListener() {
          @Override
          public RequestListener requests(Scenario scenario, IterationResult.Kind kind) {
            try {
              both.awaitAdvanceInterruptibly(both.arrive(), 30, TimeUnit.SECONDS);
            } catch (InterruptedException | TimeoutException e) {
              throw new IllegalStateException("the other size was not measured meanwhile", e);
            }
            return RequestListener.NONE;
          }
        };

    BenchResult result = run(BOTH_SIZES, meeting).result();

    assertThat(both.getPhase()).isOne();
    assertThat(result.status()).isEqualTo(Status.COMPLETE);
    assertThat(result.scenarios()).hasSize(2).allMatch(row -> row.requests() > 0);
    assertThat(clusters.opened.values()).hasSize(2).allMatch(FakeCluster::closed);
  }

  @Test
  void reportsOneRunAfterTheOtherOnTheCallingThread() {
    Set<Thread> threads = ConcurrentHashMap.newKeySet();
    LineRecorder listening = new LineRecorder(line -> threads.add(Thread.currentThread()));

    run(BOTH_SIZES, listening);

    assertThat(threads).containsExactly(Thread.currentThread());
    assertThat(listening.lines())
        .containsExactly(
            "run 1/2: m3 r1",
            "connected m1=1",
            "started MEASUREMENT 1",
            "ended MEASUREMENT 1",
            "intervals of run 1, MEASUREMENT 1",
            "run ended: m3 r1",
            "run 2/2: m7 r1",
            "connected m1=1",
            "started MEASUREMENT 1",
            "ended MEASUREMENT 1",
            "intervals of run 1, MEASUREMENT 1",
            "run ended: m7 r1");
  }

  @Test
  void announcesOnlyTheRunsThatAreSimultaneous() {
    List<List<Scenario>> announced = new ArrayList<>();
    RunListener listener =
        new RunListener() {
          @Override
          public void simultaneousRuns(List<Scenario> scenarios) {
            announced.add(scenarios);
          }
        };

    run(Plans.of(1, test(3, 1), test(7, 1), test(3, 32), test(7, 32)), listener);

    assertThat(announced).containsExactly(List.of(test(3, 32), test(7, 32)));
  }

  @Test
  void measuresOneClientWithoutAQuota() {
    run(Plans.of(1, test(3, 1), test(3, 32)), new LineRecorder());

    assertThat(clusters.opened).containsOnlyKeys("3 unlimited", "3");
  }

  @Test
  void closesAllClustersWhenItIsInterrupted() {
    LineRecorder interrupting =
        new LineRecorder(
            line -> {
              if (line.equals("started MEASUREMENT 1")
                  && clusters.opened.values().stream().noneMatch(FakeCluster::closed)) {
                Thread.currentThread().interrupt();
              }
            });

    Benchmark.End end = run(Plans.of(2, test(3, 32), test(7, 32)), interrupting);

    assertThat(end.result().status()).isEqualTo(Status.INTERRUPTED);
    assertThat(end.failed()).isEmpty();
    assertThat(clusters.opened.values()).hasSize(2).allMatch(FakeCluster::closed);
    assertThat(Thread.interrupted()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 7})
  void closesTheOtherClusterIfOneDoesNotStart(int broken) {
    clusters.broken = Set.of(broken);

    Benchmark.End end = run(BOTH_SIZES, new LineRecorder());

    assertThat(end.result().status()).isEqualTo(Status.FAILED);
    assertThat(end.failed()).contains(broken + " members did not start");
    assertThat(clusters.opened.values()).hasSize(1).allMatch(FakeCluster::closed);
  }

  /** Fake clusters whose members have quotas in throughput tests. */
  static final class QuotaClusters implements ClusterProvider {
    private final Map<String, FakeCluster> opened = new ConcurrentHashMap<>();
    private volatile Set<Integer> broken = Set.of();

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
      return Optional.of(new MemberCpus(0.1, "by a test", MemberCpus.Method.SIMULTANEOUS_QUOTA));
    }

    @Override
    public Cluster open(int members, String name) throws ClusterException {
      if (broken.contains(members)) {
        throw new ClusterException(members + " members did not start");
      }
      return opened.computeIfAbsent(Integer.toString(members), key -> new FakeCluster(members));
    }

    @Override
    public Cluster openUnlimited(int members, String name) {
      return opened.computeIfAbsent(members + " unlimited", key -> new FakeCluster(members));
    }

    @Override
    public void close() {
      // nothing to release
    }
  }
}
