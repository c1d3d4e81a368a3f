package org.etcdbench.core.run.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.etcdbench.core.capacity.Bounds;
import org.etcdbench.core.capacity.CapacityBenchmark;
import org.etcdbench.core.capacity.CapacityListener;
import org.etcdbench.core.capacity.CapacityPlan;
import org.etcdbench.core.capacity.Effort;
import org.etcdbench.core.capacity.Proposal;
import org.etcdbench.core.plan.Plans;
import org.etcdbench.core.result.BenchResult.Status;
import org.etcdbench.core.result.CapacityResult;
import org.etcdbench.core.run.LineRecorder;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;

class FailuresTest {
  private static Benchmark.End search(Scripted clusters, CapacityListener listener) {
    Scenario test =
        Scenarios.put(
            3,
            Target.ALL,
            new OpenLoad(1, new Rate.Constant(20), Arrival.POISSON, 500),
            0,
            1,
            new IterationLength.Time(Duration.ofSeconds(1)));
    CapacityPlan plan =
        new CapacityPlan(Plans.of(1, test), List.of(Slo.parse("put.p50<5s")), Effort.QUICK, 20.0);
    return new CapacityBenchmark(
            plan,
            Plans.session("test-id", clusters, "1.2.3", Time.SYSTEM, new LineRecorder()),
            listener)
        .run();
  }

  @Test
  void aSearchEndsWithAResultIfMemoryRunsOutBeforeItHasACluster() {
    CapacityListener failing =
        new CapacityListener() {
          @Override
          public void searchStarted(Scenario scenario, int position, int total) {
            throw new OutOfMemoryError("Java heap space");
          }
        };

    Benchmark.End end = search(new Scripted(100, ""), failing);

    assertThat(end.result().status()).isEqualTo(Status.FAILED);
    assertThat(end.failure()).containsOnlyOnce("-Xmx");
  }

  @Test
  @QuickSystemTest
  void anInterruptedSearchKeepsItsAnswerAndItsStatusIfTheCleanupFails() {
    Scripted clusters = new Scripted(100, "", cluster -> cluster.cannotBeTidied("its keys stay"));
    CapacityListener interrupting =
        new CapacityListener() {
          @Override
          public void trialStarted(Proposal trial, Bounds known) {
            Thread.currentThread().interrupt();
          }
        };

    Benchmark.End end = search(clusters, interrupting);

    assertThat(end.result().searches())
        .extracting(CapacityResult::end)
        .containsExactly(CapacityResult.End.INTERRUPTED);
    assertThat(end.result().status()).isEqualTo(Status.INTERRUPTED);
    assertThat(end.failed()).contains("its keys stay");
    assertThat(clusters.opened).singleElement().matches(cluster -> cluster.closed());
  }
}
