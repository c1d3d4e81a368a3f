package org.etcdbench.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.gate.Gate;
import org.etcdbench.report.gate.GateBaseline;
import org.etcdbench.report.gate.GateReport;
import org.etcdbench.report.gate.GateVerdict;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Properties of the gate, checked on slowed results of every workload. */
@QuickSystemTest
class SlowdownPropertiesTest {
  private static final int BASELINES = 5;

  /** How a nightly job sees a decision. */
  private enum Job {
    /** Exit code 0, whatever the words say. */
    PASSES,
    /** Exit code 10. */
    REGRESSION,
    /** Exit codes 11 to 13. */
    UNDECIDED
  }

  static Stream<Workload> workloads() {
    return Workload.all();
  }

  @ParameterizedTest
  @MethodSource("workloads")
  void oneTestThatIsTenTimesSlowerFailsThreeNightsInARowEvenAfterABadNight(Workload workload) {
    ToDoubleFunction<Scenario> slower = oneSlower(workload, 10);
    List<BenchResult> nights = new ArrayList<>(workload.healthyNights(BASELINES + 2));
    int bad = new Random(workload.name().hashCode()).nextInt(BASELINES + 1);
    nights.set(bad, workload.night(bad, test -> 10));

    for (int i = 0; i < 3; i++) {
      BenchResult tonight = workload.night(nights.size(), slower);

      assertThat(job(judge(nights, tonight))).as("night %d", i + 1).isEqualTo(Job.REGRESSION);
      nights.add(tonight);
    }
  }

  @ParameterizedTest
  @MethodSource("workloads")
  void aSlowdownFailsAndNeitherWorseFiguresNorLessEvidenceMakeItPass(Workload workload) {
    List<BenchResult> nights = workload.healthyNights(BASELINES);
    BenchResult slow = workload.night(BASELINES, oneSlower(workload, 10));
    Scenario test = chosen(workload);

    assertThat(List.of(3, 10, 100))
        .map(factor -> job(judge(nights, workload.night(BASELINES, oneSlower(workload, factor)))))
        .containsOnly(Job.REGRESSION);
    assertThat(
            List.of(
                Workload.withFinding(slow, Finding.Code.ERRORS),
                Workload.withFinding(slow, Finding.Code.OVERLOADED),
                without(slow, test)))
        .map(worse -> job(judge(nights, worse)))
        .doesNotContain(Job.PASSES);
    assertThat(
            List.of(
                judge(nights.subList(0, BASELINES - 1), slow),
                judge(nights.stream().map(night -> without(night, test)).toList(), slow),
                judge(nights.stream().map(SlowdownPropertiesTest::withheld).toList(), slow),
                judge(nights, withheld(slow))))
        .filteredOn(GateRunner.Answer.Decided.class::isInstance)
        .map(answer -> ((GateRunner.Answer.Decided) answer).report().verdict())
        .doesNotContain(GateVerdict.PASS);
  }

  @ParameterizedTest
  @MethodSource("workloads")
  void alternatingRunsFailIfOneTestIsSlowerAndCheckEveryTestIfNoneIs(Workload workload) {
    Workload sides = workload.withRuns(5);
    BenchResult base = sides.side(0, test -> 1);
    GateReport unchanged = against(base, sides.side(1, test -> 1));

    assertThat(List.of(3, 10, 100))
        .map(factor -> against(base, sides.side(1, oneSlower(workload, factor))).verdict())
        .containsOnly(GateVerdict.REGRESSION);
    assertThat(unchanged.unchecked()).isEmpty();
    assertThat(unchanged.blind()).isFalse();
  }

  private static Scenario chosen(Workload workload) {
    return workload.tests().get(Math.floorMod(workload.name().hashCode(), workload.tests().size()));
  }

  private static ToDoubleFunction<Scenario> oneSlower(Workload workload, double factor) {
    Scenario chosen = chosen(workload);
    return test -> test.equals(chosen) ? factor : 1;
  }

  private static BenchResult without(BenchResult result, Scenario test) {
    return Workload.withRows(
        result,
        result.scenarios().stream()
            .filter(row -> !row.scenario().equals(test) && !test.parts().contains(row.scenario()))
            .toList());
  }

  private static BenchResult withheld(BenchResult result) {
    Verdict verdict =
        new Verdict(
            List.of(), List.of(Slo.Figure.MEAN, Slo.Figure.P50, Slo.Figure.P90, Slo.Figure.P99));
    return Workload.withRows(
        result,
        result.scenarios().stream()
            .map(row -> ResultParts.row(row.scenario(), row.runs(), verdict))
            .toList());
  }

  private static GateReport against(BenchResult base, BenchResult other) {
    return new Gate(base, other, GateRunner.DEFAULT.rules(), List.of()).judge();
  }

  /** Judges a result as {@code gate} does with a folder of these nights. */
  private static GateRunner.Answer judge(List<BenchResult> nights, BenchResult tonight) {
    return GateRunner.DEFAULT.judge(
        tonight, GateBaseline.ofFolder(nights, GateRunner.DEFAULT_LAST, Set.of()));
  }

  private static Job job(GateRunner.Answer answer) {
    if (answer instanceof GateRunner.Answer.Decided decided && !decided.report().blind()) {
      return decided.report().verdict() == GateVerdict.REGRESSION ? Job.REGRESSION : Job.PASSES;
    }
    return Job.UNDECIDED;
  }
}
