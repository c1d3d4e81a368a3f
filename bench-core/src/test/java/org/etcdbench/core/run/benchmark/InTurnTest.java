package org.etcdbench.core.run.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.etcdbench.cluster.NoClusters;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.plan.Plans;
import org.etcdbench.core.result.BenchResult.Status;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.time.Time;
import org.junit.jupiter.api.Test;

class InTurnTest {
  private final List<String> order = new ArrayList<>();

  @Test
  void testsTakeTurnsForwardsAndBackwards() {
    List<Benchmark.End> ends =
        InTurn.run(
            List.of(
                benchmark("a", Plans.of(2, Scenarios.put(3, 1), Scenarios.put(3, 2))),
                benchmark("b", Plans.of(2, Scenarios.put(3, 1), Scenarios.put(3, 2)))));

    assertThat(order)
        .containsExactly(
            "a c1 r1", "b c1 r1", "a c2 r1", "b c2 r1", "b c2 r2", "a c2 r2", "b c1 r2", "a c1 r2");
    assertThat(ends)
        .allSatisfy(
            end -> {
              assertThat(end.failed()).isEmpty();
              assertThat(end.result().status()).isEqualTo(Status.COMPLETE);
              assertThat(end.result().scenarios()).hasSize(2);
            });
    assertThat(ends).extracting(end -> end.result().id()).containsExactly("a", "b");
  }

  @Test
  void aScheduleAddsRepetitionsBeyondThePlanAndKeepsSwappingTheOrder() {
    List<Integer> runsSeen = new ArrayList<>();

    List<Benchmark.End> ends =
        InTurn.run(
            twoVariants(2),
            (soFar, done) -> {
              runsSeen.add(soFar.scenarios().get(0).runCount());
              return 3;
            });

    assertThat(order)
        .containsExactly("a c1 r1", "b c1 r1", "b c1 r2", "a c1 r2", "a c1 r3", "b c1 r3");
    assertThat(runsSeen).containsExactly(1, 2, 3);
    assertThat(ends).extracting(end -> end.result().status()).containsOnly(Status.COMPLETE);
  }

  @Test
  void aScheduleEndsAllOfThemCompleteAfterTheSameRepetition() {
    List<Benchmark.End> ends = InTurn.run(twoVariants(5), (soFar, done) -> 2);

    assertThat(ends)
        .extracting(end -> end.result().scenarios().get(0).runCount())
        .containsExactly(2, 2);
    assertThat(ends).extracting(end -> end.result().status()).containsOnly(Status.COMPLETE);
  }

  @Test
  void anInterruptionBetweenScheduledRepetitionsEndsAllOfThem() {
    List<Benchmark.End> ends =
        InTurn.run(
            twoVariants(2),
            (soFar, done) -> {
              Thread.currentThread().interrupt();
              return 5;
            });

    assertThat(ends).extracting(end -> end.result().status()).containsOnly(Status.INTERRUPTED);
    assertThat(Thread.interrupted()).isFalse();
  }

  private List<Benchmark> twoVariants(int runs) {
    Plan plan = Plans.of(runs, Scenarios.put(3, 1));
    return List.of(benchmark("a", plan), benchmark("b", plan));
  }

  @Test
  void testsThatShareAClusterHaveTheirTurnTogether() {
    InTurn.run(
        List.of(
            benchmark("a", Plans.sharing(1, Scenarios.put(3, 1), Scenarios.put(3, 2))),
            benchmark("b", Plans.sharing(1, Scenarios.put(3, 1), Scenarios.put(3, 2)))));

    assertThat(order).containsExactly("a c1 r1", "a c2 r1", "b c1 r1", "b c2 r1");
  }

  @Test
  void anInterruptionEndsAllOfThem() {
    RunListener interrupting =
        new RunListener() {
          @Override
          public void runStarted(Scenario scenario, int run, int position, int total) {
            Thread.currentThread().interrupt();
          }
        };
    List<Benchmark.End> ends =
        InTurn.run(
            List.of(
                benchmark("a", Plans.of(2, Scenarios.put(3, 1)), interrupting),
                benchmark("b", Plans.of(2, Scenarios.put(3, 1)))));

    assertThat(ends)
        .extracting(end -> end.result().status())
        .containsExactly(Status.INTERRUPTED, Status.INTERRUPTED);
    assertThat(order).isEmpty();
    assertThat(Thread.interrupted()).isFalse();
  }

  private Benchmark benchmark(String id, Plan plan) {
    return benchmark(
        id,
        plan,
        new RunListener() {
          @Override
          public void runStarted(Scenario scenario, int run, int position, int total) {
            order.add(id + " c" + scenario.clients().orElseThrow() + " r" + run);
          }
        });
  }

  private static Benchmark benchmark(String id, Plan plan, RunListener listener) {
    return new Benchmark(plan, Plans.session(id, new NoClusters(), "1.2.3", Time.SYSTEM, listener));
  }
}
