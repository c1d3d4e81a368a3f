package org.etcdbench.core.run.benchmark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.plan.Plans;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.result.MetricReading;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Mixes on real members. */
@SystemTest
public class MixIT {
  private static final String PROFILE =
      """
      members: 1
      runs: 2
      generator-warmup: 0s
      warmup: { iterations: 0 }
      measurement: { iterations: 2, time: 2s }
      key-space: 500
      value-size: 100
      limit: 50
      scenarios:
        - target: all
          conns: 3
          mix:
            - { operation: put, rate: 40 }
            - { operation: range, rate: 100, consistency: serializable }
            - { operation: txn, rate: 30, keys: pods }
            - { operation: create, rate: 20, keys: pods }
            - { operation: remove, rate: 20, keys: pods }
            - { operation: list, rate: 10, keys: pods }
            - { operation: delete, rate: 15, keys: files }
            - { operation: put, rate: 15, keys: files }
            - { operation: conflict, rate: 10 }
            - { operation: keys, rate: 10 }
            - { operation: count, rate: 10, keys: files }
      """;

  @TempDir(factory = EtcdForTests.TempDirs.class)
  Path workRoot;

  @ParameterizedTest
  @ValueSource(strings = {"lean", "jetcd"})
  void membersCountWhatAProfileAsksFor(String driver) throws Exception {
    Plan plan =
        Profiles.parse(
            "mix.yaml", PROFILE + "    driver: " + driver, List.of(), MemberNames.ours());
    try (LocalClusters clusters =
        LocalClusters.prepare(EtcdForTests.settings(EtcdForTests.any(), workRoot), Time.SYSTEM)) {
      Benchmark.End end =
          new Benchmark(
                  plan, Plans.session("mix", clusters, "test", Time.SYSTEM, new RunListener() {}))
              .run();

      assertThat(end.failed()).isEmpty();
      List<ScenarioResult> rows = end.result().scenarios();
      assertThat(rows).hasSize(12);
      assertThat(rows).allSatisfy(row -> assertThat(row.errors()).isZero());
      ScenarioResult whole = rows.get(0);
      assertThat(whole.scenario().operation()).isEqualTo(Operation.MIX);
      assertThat(whole.requests())
          .isEqualTo(rows.stream().skip(1).mapToLong(ScenarioResult::requests).sum());
      for (RunResult run : whole.runs()) {
        Map<String, Double> asked = new TreeMap<>();
        rows.stream()
            .skip(1)
            .forEach(
                row ->
                    asked.merge(
                        row.scenario().operation().method(),
                        (double)
                            row.runs().get(run.run() - 1).measured().stream()
                                .mapToLong(iteration -> iteration.requests())
                                .sum(),
                        Double::sum));
        assertThat(counted(run).keySet()).isEqualTo(asked.keySet());
        counted(run)
            .forEach(
                (method, count) ->
                    assertThat(count).as(method).isCloseTo(asked.get(method), within(2.0)));
      }
    }
  }

  /** Returns the members' request counts by gRPC method during the measurement. */
  public static Map<String, Double> counted(RunResult run) {
    Map<String, Double> counts = new TreeMap<>();
    run.observations()
        .orElseThrow()
        .members()
        .forEach(
            member ->
                member
                    .metrics()
                    .forEach(
                        (name, reading) -> {
                          if (name.startsWith("grpc_server_handled_total{")
                              && reading instanceof MetricReading.Counter counter
                              && counter.increase() > 0) {
                            String method = name.replaceFirst(".*grpc_method=(\\w+).*", "$1");
                            counts.merge(method, counter.increase(), Double::sum);
                          }
                        }));
    // status calls come from the cluster watch, not from the load
    counts.remove("Status");
    return counts;
  }
}
