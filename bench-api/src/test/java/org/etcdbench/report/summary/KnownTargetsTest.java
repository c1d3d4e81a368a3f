package org.etcdbench.report.summary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.etcdbench.core.load.KnownServer.fixed;
import static org.etcdbench.core.load.KnownServer.queue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.etcdbench.core.load.KnownServer;
import org.etcdbench.core.load.SimulatedLoad;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Phase;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.core.verdict.Judge;
import org.etcdbench.report.summary.Objective.Verdict;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks targets and answers on loads that the real loops sent to a simulated server. */
class KnownTargetsTest {
  private static final Scenario OPEN = SimulatedLoad.open(400, Arrival.CONSTANT, 5000);
  private static final Scenario CLOSED = Scenarios.put(3, 20, SimulatedLoad.millis(4000));

  /** Errors alone invalidate nothing here, so that only the target can reject them. */
  private static ScenarioResult measure(Scenario load, KnownServer server) {
    return new Judge(50, false).judge(load, new SimulatedLoad(load, server).measure().runs());
  }

  private static Summary summary(ScenarioResult row, String... targets) {
    return Summary.of(
        new ResultSamples()
            .row(row.scenario(), row.runs(), row.verdict().findings().toArray(Finding[]::new))
            .build(),
        Stream.of(targets).map(Slo::parse).toList());
  }

  private static List<Verdict> verdicts(ScenarioResult row, String... targets) {
    return summary(row, targets).objectives().stream()
        .map(target -> target.outcomes().get(0).verdict())
        .toList();
  }

  /** Every nth call takes this long, and the others 20 ms. */
  private static KnownServer slowEvery(int nth, double ms) {
    int[] calls = {0};
    return (connection, nowMs) -> nowMs + (++calls[0] % nth == 0 ? ms : 20);
  }

  @Test
  void aLoadThatFellBehindMissesEveryLatencyTarget() {
    ScenarioResult row = measure(OPEN, queue(392, 20));

    assertThat(verdicts(row, "mean<9s", "p50<9s", "p99<50ms", "p99.9<9s", "max<9s", "qps>395"))
        .containsOnly(Verdict.MISSED);
    assertThat(summary(row).tests().get(0).figures()).allMatch(Figures::fellBehind);
  }

  @Test
  void aBacklogThatTheGeneratorCausedLeavesALooseTargetUnknown() {
    BenchResult result =
        new ResultSamples()
            .row(
                OPEN,
                measure(OPEN, queue(392, 20)).runs(),
                new Finding(Finding.Code.GENERATOR_LIMITED, "sent late"))
            .build();

    assertThat(verdicts(result.scenarios().get(0), "p99<9s")).containsExactly(Verdict.UNKNOWN);
  }

  @Test
  void aFinalStallMissesOnlyTheTargetsThatItsLatenciesMiss() {
    assertThat(
            verdicts(measure(OPEN, fixed(20).stalled(4300, 800)), "p99<1s", "qps>399", "p99<500ms"))
        .containsExactly(Verdict.MET, Verdict.MET, Verdict.MISSED);
  }

  @Test
  void rareTimeoutsMissAnyMeanOrMaximumButNotALowerPercentile() {
    for (Scenario load : List.of(OPEN, CLOSED)) {
      ScenarioResult row = measure(load, slowEvery(1500, 60_000));

      assertThat(verdicts(row, "max<500ms", "max<60s", "mean<60s")).containsOnly(Verdict.MISSED);
      assertThat(verdicts(row, "p99<21ms")).containsOnly(Verdict.MET);
      assertThat(row.ok().maxNs()).isEqualTo(20_000_000);
    }
  }

  @Test
  void toleratedTimeoutsMissThePercentilesThatTheyReach() {
    assertThat(
            verdicts(measure(OPEN, slowEvery(33, 60_000)), "p90<100ms", "p99<100ms", "p99.9<100ms"))
        .containsExactly(Verdict.MET, Verdict.MISSED, Verdict.MISSED);
  }

  @Test
  void timeoutsAndSlowSuccessesAddUp() {
    KnownServer server = slowEvery(150, 500).then(slowEvery(151, 60_000));

    assertThat(
            summary(measure(OPEN, server), "p99<100ms")
                .objectives()
                .get(0)
                .outcomes()
                .get(0)
                .worst())
        .isCloseTo(520, withinPercentage(1));
  }

  @ParameterizedTest
  @CsvSource({"7000, MISSED", "1, MET"})
  void aFailureIsATimeoutIfEtcdWaitedForSeconds(double failsAfterMs, Verdict expected) {
    KnownServer server =
        fixed(20)
            .withThirdMember((connection, nowMs) -> nowMs + (nowMs < 100 ? failsAfterMs : 1))
            .withFailingThird();

    assertThat(verdicts(measure(OPEN, server), "max<500ms")).containsExactly(expected);
  }

  @Test
  void anOlderResultKeepsItsTargetsDespiteATimeout() {
    Scenario put = ResultSamples.put(3);
    ScenarioResult row =
        new Judge(50, false).judge(put, List.of(new ResultSamples().run(put, 1, 2, 1)));

    assertThat(row.errors()).isPositive();
    assertThat(verdicts(row, "max<500ms")).containsExactly(Verdict.MET);
  }

  @Test
  void theErrorRateOfAClosedLoadDoesNotDependOnItsEdges() {
    ScenarioResult row =
        measure(Scenarios.put(3, 100, SimulatedLoad.millis(20_000)), slowEvery(10, 60_000));

    assertThat(summary(row, "errors<11%").objectives().get(0).outcomes().get(0).worst())
        .isCloseTo(10, withinPercentage(1));
    assertThat(row.verdict().findings()).noneMatch(Finding::invalidates);
  }

  @Test
  void onlyThePhaseThatFellBehindIsNotSustained() {
    Duration length = Duration.ofSeconds(10);
    Rate phases =
        new Rate.Phases(
            List.of(
                new Phase(Duration.ZERO, length, 100, 100, null, null),
                new Phase(length, length, 40, 260, null, null)));
    Scenario load =
        Scenarios.put(
            3,
            Target.ALL,
            new OpenLoad(3, phases, Arrival.CONSTANT, 3000),
            0,
            1,
            SimulatedLoad.millis(20_000));

    Summary summary = summary(measure(load, queue(200, 2)));

    assertThat(summary.tests().get(0).figures().get(0).phases())
        .extracting(Figures::fellBehind)
        .containsExactly(false, true);
    assertThat(summary.answer()).contains("40 to 260").doesNotContain("150");
  }

  /** Each step lowers the capacity, lengthens the stall or delays the rare slow calls. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  @QuickSystemTest
  void aSlowerServerNeverTurnsAMissIntoAPass(int seed) {
    SplittableRandom random = new SplittableRandom(seed);
    Scenario load =
        SimulatedLoad.open(400, seed % 2 == 0 ? Arrival.CONSTANT : Arrival.POISSON, 5000);
    double stallAtMs = random.nextDouble(5000);
    double perSec = 520;
    double stallMs = 20;
    double slowMs = 100;
    List<List<Slo>> met = new ArrayList<>();
    for (int step = 0; step < 12; step++) {
      KnownServer server =
          queue(perSec, 0).stalled(stallAtMs, stallMs).then(slowEvery(700, slowMs));
      met.add(
          summary(
                  measure(load, server),
                  "p50<100ms",
                  "p99<200ms",
                  "p99<5s",
                  "mean<1s",
                  "max<500ms",
                  "max<20s",
                  "qps>380",
                  "errors<0.05%")
              .objectives()
              .stream()
              .filter(Objective::met)
              .map(Objective::slo)
              .toList());
      switch (random.nextInt(3)) {
        case 0 -> perSec *= 0.9;
        case 1 -> stallMs *= 4;
        default -> slowMs *= 5;
      }
    }

    assertThat(met.get(0)).hasSizeGreaterThan(met.get(met.size() - 1).size());
    for (int step = 1; step < met.size(); step++) {
      assertThat(met.get(step)).as("step %d", step).isSubsetOf(met.get(step - 1));
    }
  }
}
