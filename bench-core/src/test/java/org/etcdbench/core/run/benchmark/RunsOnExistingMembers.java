package org.etcdbench.core.run.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.etcdbench.cluster.Allowance;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterProvider;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.MemberFacts;
import org.etcdbench.cluster.binary.VersionPrefix;
import org.etcdbench.cluster.existing.ExistingClusters;
import org.etcdbench.cluster.existing.ExistingSettings;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.cluster.metrics.FactsFromMetrics;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.plan.Plans;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.run.RecordingListener;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.Load;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.core.time.Time;
import org.junit.jupiter.api.io.TempDir;

/** The base class for tests that treat local members as an existing cluster. */
abstract class RunsOnExistingMembers {
  @TempDir(factory = EtcdForTests.TempDirs.class)
  Path workRoot;

  LocalClusters local(String version, String... args) throws Exception {
    return LocalClusters.prepare(
        EtcdForTests.settings(EtcdForTests.version(version), workRoot, args), Time.SYSTEM);
  }

  static ExistingClusters existing(Cluster cluster, Set<Allowance> allowed) {
    return existing(cluster, allowed, new FactsFromMetrics(Access.OPEN, Time.SYSTEM));
  }

  static ExistingClusters existing(Cluster cluster, Set<Allowance> allowed, MemberFacts facts) {
    return new ExistingClusters(
        new ExistingSettings(
            cluster.endpoints().stream().map(Endpoint::uri).toList(),
            "it",
            false,
            allowed,
            ExistingSettings.MODERATE_HASH_BYTES,
            0,
            VersionPrefix.ANY,
            null,
            false),
        Access.OPEN,
        facts,
        Time.SYSTEM);
  }

  static Scenario puts(int members, int valueBytes, IterationLength length) {
    return puts(members, valueBytes, length, new ClosedLoad(3, 12));
  }

  static Scenario puts(int members, int valueBytes, IterationLength length, Load load) {
    return new ScenarioBuilder()
        .members(members)
        .target(Target.ALL)
        .load(load)
        .data(Scenarios.data(8, valueBytes, 2_000, KeyOrder.SEQUENTIAL, 42))
        .warmup(new Iterations(0, new IterationLength.Requests(1, false)))
        .measurement(new Iterations(1, length))
        .timeout(Duration.ofSeconds(5))
        .build();
  }

  static Benchmark.End run(Scenario scenario, ClusterProvider clusters, int runs) {
    return run(scenario, clusters, runs, new RecordingListener(() -> {}));
  }

  static Benchmark.End run(
      Scenario scenario, ClusterProvider clusters, int runs, RunListener listener) {
    return new Benchmark(
            plan(scenario, runs),
            Plans.session("20260101T000000Z-it", clusters, "0", Time.SYSTEM, listener))
        .run();
  }

  static Plan plan(Scenario scenario, int runs) {
    return plan(scenario, runs, Duration.ZERO);
  }

  static Plan plan(Scenario scenario, int runs, Duration generatorWarmup) {
    return Plans.builder(runs, List.of(scenario))
        .with(Plan::generatorWarmup, generatorWarmup)
        .with(Plan::iterationLimit, Duration.ofSeconds(90))
        .build();
  }

  static RunResult onlyRun(BenchResult result) {
    assertThat(result.scenarios()).hasSize(1);
    assertThat(result.scenarios().get(0).runs()).hasSize(1);
    return result.scenarios().get(0).runs().get(0);
  }

  static List<String> of(RunResult run, Code code) {
    return run.findings().stream()
        .filter(finding -> finding.code() == code)
        .map(Finding::message)
        .toList();
  }
}
