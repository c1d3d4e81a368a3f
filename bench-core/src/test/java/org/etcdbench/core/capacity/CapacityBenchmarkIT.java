package org.etcdbench.core.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.core.plan.Plans;
import org.etcdbench.core.result.BenchResult.Status;
import org.etcdbench.core.result.CapacityResult;
import org.etcdbench.core.result.CapacityTrial;
import org.etcdbench.core.result.TrialReason;
import org.etcdbench.core.result.TrialVerdict;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.run.benchmark.Benchmark;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.PeerDelay;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks a single rate on real members. */
@SystemTest
class CapacityBenchmarkIT {
  private static final IterationLength SECOND = new IterationLength.Time(Duration.ofSeconds(1));

  /**
   * After a failed trial, the search waits until the median is within 25% of its earlier value.
   * With this delay in every write, other tests' load on the machine cannot prevent that.
   */
  private static final PeerDelay FAR = new PeerDelay(Duration.ofMillis(100), Duration.ZERO);

  @TempDir(factory = EtcdForTests.TempDirs.class)
  Path workRoot;

  private CapacityResult ask(double perSec, String target, int valueBytes, String... etcdArgs)
      throws Exception {
    Scenario test =
        new ScenarioBuilder()
            .members(3)
            .target(Target.ALL)
            .load(new OpenLoad(2, new Rate.Constant(perSec), Arrival.POISSON, 500))
            .data(Scenarios.data(8, valueBytes, 10, KeyOrder.SEQUENTIAL, 1))
            .warmup(new Iterations(0, SECOND))
            .measurement(new Iterations(1, SECOND))
            .timeout(Duration.ofSeconds(5))
            .build();
    CapacityPlan plan =
        new CapacityPlan(Plans.of(1, test), List.of(Slo.parse(target)), Effort.QUICK, perSec);
    List<CapacityTrial> told = new ArrayList<>();
    CapacityListener listener =
        new CapacityListener() {
          @Override
          public void trialEnded(CapacityTrial trial) {
            told.add(trial);
          }
        };
    try (LocalClusters clusters =
        LocalClusters.prepare(
            EtcdForTests.apart(EtcdForTests.settings(EtcdForTests.any(), workRoot, etcdArgs), FAR),
            Time.SYSTEM)) {
      Benchmark.End end =
          new CapacityBenchmark(
                  plan,
                  Plans.session("it", clusters, "test", Time.SYSTEM, new RunListener() {}),
                  listener)
              .run();

      assertThat(end.failed()).isEmpty();
      assertThat(end.result().status()).isEqualTo(Status.COMPLETE);
      assertThat(end.result().scenarios()).hasSize(1);
      CapacityResult result = end.result().searches().get(0);
      assertThat(result.trials()).isEqualTo(told);
      return result;
    }
  }

  @Test
  void aCheckThatWritesMoreThanTheQuotaIsSplitIntoTrialsThatFit() throws Exception {
    // 14 s fit in 64 MiB, and the history of all loads does not
    CapacityResult result = ask(40, "put.p50<5s", 64 << 10, "--quota-backend-bytes=" + (64 << 20));

    assertThat(result.trials()).isNotEmpty().allMatch(trial -> trial.seconds() < 15);
  }

  @Test
  void noWriteIsDoneInAMicrosecondAndThatIsTriedTwice() throws Exception {
    // too few requests for the start-delay check, which a busy machine could fail
    CapacityResult result = ask(15, "put.p50<1us", 256);

    assertThat(result.askedVerdict()).isEqualTo(TrialVerdict.FAILS);
    assertThat(result.trials())
        .extracting(CapacityTrial::reason)
        .containsExactly(TrialReason.ASKED, TrialReason.FAILED_ONCE);
    assertThat(result.trials()).allMatch(CapacityTrial::overloaded);
    assertThat(result.trials()).allMatch(trial -> trial.seconds() < 10);
  }
}
