package org.etcdbench.core.run.benchmark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.core.observe.Prometheus;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.plan.Plans;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.MetricReading;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ServerCount;
import org.etcdbench.core.run.LineRecorder;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares counter increases with those that a real Prometheus measures. */
@SystemTest
class PrometheusIT {
  private static final String PUTS = "etcd_mvcc_put_total";
  private static final String FSYNC = "etcd_disk_wal_fsync_duration_seconds";
  private static final String HANDLED = "grpc_server_handled_total";

  @TempDir(factory = EtcdForTests.TempDirs.class)
  Path workRoot;

  /**
   * Keeps the members idle while Prometheus scrapes around both ends of the measurement, so that
   * scrape timing cannot break the 1% tolerance.
   */
  private static final class IdleEdges implements Consumer<String> {
    private final WatchedClusters clusters;
    private final Path directory;
    private Prometheus prometheus;

    IdleEdges(WatchedClusters clusters, Path directory) {
      this.clusters = clusters;
      this.directory = directory;
    }

    /** Handles a listener event; the run blocks until this returns. */
    @Override
    public void accept(String line) {
      if (line.startsWith("connected")) {
        try {
          prometheus = Prometheus.start(directory, clusters.last().metricsUrls());
        } catch (IOException | InterruptedException e) {
          throw new AssertionError(e);
        }
      }
      if (line.startsWith("connected") || line.startsWith("started") || line.startsWith("ended")) {
        awaitReading();
      }
    }

    private void awaitReading() {
      try {
        prometheus.awaitReadingAfter(Time.SYSTEM.now());
      } catch (IOException | InterruptedException e) {
        throw new AssertionError(e);
      }
    }
  }

  @Test
  void agreesWithPrometheusWithinAPerCent() throws Exception {
    try (LocalClusters local =
            LocalClusters.prepare(
                EtcdForTests.syncing(EtcdForTests.version("3.5"), workRoot), Time.SYSTEM);
        WatchedClusters clusters = new WatchedClusters(local, cluster -> {})) {
      IdleEdges edges = new IdleEdges(clusters, workRoot.resolve("prometheus"));
      RunResult run = run(clusters, new LineRecorder(edges));
      try (Prometheus prometheus = edges.prometheus) {
        Observations observed = run.observations().orElseThrow();
        assertThat(observed.members()).hasSize(3);
        for (MemberMetrics member : observed.members()) {
          requireSame(prometheus, member);
        }
        ServerCount count = observed.countedByServer().orElseThrow();
        assertThat(count.client()).isGreaterThanOrEqualTo(run.iterations().get(0).requests());
        assertThat(count.server()).isEqualTo(count.client());
      }
    }
  }

  private static void requireSame(Prometheus prometheus, MemberMetrics member) throws Exception {
    Instant from = member.from();
    Instant to = member.to();
    String of = "member='" + member.member() + "'";
    double puts = member.counter(PUTS).map(MetricReading.Counter::increase).orElseThrow();
    double syncs = member.histogram(FSYNC).orElseThrow().count();
    assertThat(puts).isGreaterThan(200);
    assertThat(puts)
        .isCloseTo(prometheus.increase(PUTS + "{" + of + "}", from, to), withinPercentage(1));
    assertThat(syncs)
        .isCloseTo(
            prometheus.increase(FSYNC + "_count{" + of + "}", from, to), withinPercentage(1));
    assertThat(handled(member))
        .isCloseTo(
            prometheus.increase(HANDLED + "{grpc_method='Put'," + of + "}", from, to),
            withinPercentage(1));
  }

  private static double handled(MemberMetrics member) {
    return member.metrics().entrySet().stream()
        .filter(metric -> metric.getKey().startsWith(HANDLED))
        .filter(metric -> metric.getKey().endsWith("grpc_method=Put}"))
        .mapToDouble(metric -> ((MetricReading.Counter) metric.getValue()).increase())
        .sum();
  }

  private static RunResult run(WatchedClusters clusters, RunListener listener) {
    Scenario scenario =
        new ScenarioBuilder()
            .members(3)
            .target(Target.ALL)
            .load(new ClosedLoad(3, 12))
            .data(Scenarios.data(8, 256, 1_000, KeyOrder.UNIFORM, 42))
            .warmup(new Iterations(0, new IterationLength.Requests(1, false)))
            .measurement(new Iterations(1, new IterationLength.Requests(600, false)))
            .timeout(Duration.ofSeconds(5))
            .build();
    Plan plan =
        Plans.builder(1, List.of(scenario))
            .with(Plan::iterationLimit, Duration.ofSeconds(90))
            .build();
    Benchmark.End end =
        new Benchmark(
                plan, Plans.session("20260101T000000Z-it", clusters, "0", Time.SYSTEM, listener))
            .run();
    assertThat(end.failed()).isEmpty();
    return end.result().scenarios().get(0).runs().get(0);
  }
}
