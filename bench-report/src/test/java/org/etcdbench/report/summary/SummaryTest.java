package org.etcdbench.report.summary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.BenchResult.ProfileSource;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.MachineUse;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.OpenSamples;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.report.format.StoredImport;
import org.etcdbench.report.summary.Standing.Badge;
import org.etcdbench.testing.RecordBuilder;
import org.junit.jupiter.api.Test;

class SummaryTest {
  private static final Finding ELECTION = new Finding(Finding.Code.LEADER_CHANGED, "m2 leads.");

  private static BenchResult sizes(int runs, double msOfSeven) {
    return new ResultSamples()
        .row(ResultSamples.put(3), runs, 1.6, ResultSamples.SHARED_HOST)
        .row(ResultSamples.put(7), runs, msOfSeven, ResultSamples.SHARED_HOST)
        .build();
  }

  @Test
  void reportsTheCostOfALargerClusterWithItsConfidence() {
    Summary summary = Summary.of(sizes(5, 3.2));

    assertThat(summary.title()).isEqualTo("etcd 3.6.4: 7 members compared with 3");
    assertThat(summary.standing())
        .isEqualTo(new Standing(Badge.RESULT, "5 runs per test.", "", null));
    assertThat(summary.answer())
        .matches(
            "With 7 .* 3 failures instead of 1\\. 7 members compared with 3 \\(1 client, 256-byte values\\)\\. Writes: \\d\\d% lower throughput \\(4\\d% to 5\\d%\\)\\.");
    assertThat(summary.certainty()).isEqualTo("95% confidence intervals.");
    assertThat(summary.faultTolerance())
        .isEqualTo("With 3 members the cluster tolerates 1 failure; with 7 it tolerates 3.");
    assertThat(summary.caveats())
        .containsExactly(
            "All members shared one machine with 8 CPUs, so these results do not measure capacity; for that, use separate --hosts.");
    assertThat(summary.notes()).isOne();
  }

  @Test
  void reportsConsistentFigures() {
    BenchResult result = sizes(5, 3.2);
    Figures seven = Summary.of(result).tests().get(0).of("7").orElseThrow();
    ScenarioResult row = result.scenarios().get(1);

    assertThat(seven.perSec()).isEqualTo(row.okPerSec());
    assertThat(seven.throughput().ratio()).isCloseTo(0.5, within(0.03));
    assertThat(seven.throughput().text()).matches("-(4|5)\\d%");
    assertThat(seven.throughput().kind()).isEqualTo(Change.Kind.WORSE);
    assertThat(seven.latency().kind()).isEqualTo(Change.Kind.WORSE);
  }

  @Test
  void fewRunsArePreliminaryAndNameTheCommandThatGetsMore() {
    Summary summary = Summary.of(sizes(2, 3.2));

    assertThat(summary.standing())
        .isEqualTo(
            new Standing(
                Badge.PRELIMINARY,
                "2 runs per test; a reliable result needs at least 5.",
                "./etcd-bench run quick --runs 5",
                null));
    assertThat(summary.certainty()).isEqualTo("95% confidence intervals.");
  }

  @Test
  void theSuggestedCommandKeepsUsingForks() {
    BenchResult few = sizes(2, 3.2);
    ProfileSource forked =
        RecordBuilder.copyOf(
                ResultParts.profile("quick", "", List.of("forks=2", "driver=lean,jetcd")))
            .with(ProfileSource::slo, List.of())
            .build();

    ProfileSource once =
        RecordBuilder.copyOf(
                ResultParts.profile("quick", "", List.of("runs=1", "driver=lean,jetcd")))
            .with(ProfileSource::slo, List.of())
            .build();
    String next = "./etcd-bench run quick -p driver=lean,jetcd --forks 5";

    assertThat(Summary.of(of(few, forked)).standing().command()).isEqualTo(next);
    assertThat(Summary.of(of(few, once)).standing().command()).isEqualTo(next);
  }

  private static BenchResult of(BenchResult result, ProfileSource profile) {
    return RecordBuilder.copyOf(result).with(BenchResult::profile, profile).build();
  }

  @Test
  void doesNotReportNoiseAsADifference() {
    Summary summary = Summary.of(sizes(5, 1.6));

    assertThat(summary.answer()).contains("Writes: no significant change (");
    assertThat(summary.tests().get(0).of("7").orElseThrow().throughput().text()).isEqualTo("same");
  }

  @Test
  void separatesReadsThatChangeInOppositeDirections() {
    BenchResult result =
        new ResultSamples()
            .row(ResultSamples.range(3, Consistency.LINEARIZABLE), 5, 1.6)
            .row(ResultSamples.range(7, Consistency.LINEARIZABLE), 5, 3.2)
            .row(ResultSamples.range(3, Consistency.SERIALIZABLE), 5, 3.2)
            .row(ResultSamples.range(7, Consistency.SERIALIZABLE), 5, 1.6)
            .build();

    assertThat(Summary.of(result).answer())
        .containsPattern("Linearizable reads: (49|50|51)% lower throughput")
        .containsPattern("Serializable reads: (9\\d% higher|2\\.0x the) throughput");
  }

  @Test
  void namesInvalidTestsAndAnswersFromTheValidOnes() {
    BenchResult result =
        new ResultSamples()
            .row(ResultSamples.put(3), 5, 1.6)
            .row(ResultSamples.put(7), 5, 3.2, ELECTION)
            .row(ResultSamples.range(3, Consistency.LINEARIZABLE), 5, 4.8)
            .row(ResultSamples.range(7, Consistency.LINEARIZABLE), 5, 9.6)
            .build();
    Summary summary = Summary.of(result);

    assertThat(summary.standing().badge()).isEqualTo(Badge.INVALID);
    assertThat(summary.standing().reason())
        .isEqualTo("1 of 4 measurements is invalid: leader changed.");
    assertThat(summary.answer()).contains("Linearizable reads: ").doesNotContain("Writes");
  }

  @Test
  void namesStealTimeAsAPossibleCauseOfASlowGenerator() {
    assertThat(slowGeneratorWithSteal(7.4))
        .endsWith("up to 7% steal time, so other virtual machines may be the cause.");
    assertThat(slowGeneratorWithSteal(1)).endsWith("load generator too slow.");
  }

  private static String slowGeneratorWithSteal(double pct) {
    ResultSamples samples = new ResultSamples();
    RunResult run = samples.run(ResultSamples.put(3), 1, 1.6, 0);
    RunResult observed =
        RecordBuilder.copyOf(run)
            .with(RunResult::run, 1)
            .with(
                RunResult::observed,
                ResultParts.observations(List.of())
                    .with(Observations::machine, new MachineUse(2, 10, pct, null))
                    .build())
            .with(RunResult::findings, List.of())
            .build();
    Finding late = new Finding(Finding.Code.GENERATOR_LIMITED, "requests were sent late");
    return Summary.of(samples.row(ResultSamples.put(3), List.of(observed), late).build())
        .standing()
        .reason();
  }

  @Test
  void doesNotCountAnInterruptedRunAsFinished() {
    List<RunResult> runs =
        new ResultSamples().row(ResultSamples.put(3), 2, 1.6).build().scenarios().get(0).runs();
    RunResult interrupted = runs.get(1).with(new Finding(Finding.Code.INTERRUPTED, "interrupted"));
    BenchResult result =
        new ResultSamples()
            .status(BenchResult.Status.INTERRUPTED)
            .row(ResultSamples.put(3), List.of(runs.get(0), interrupted))
            .build();

    assertThat(Summary.of(result).standing().reason()).contains("during run 2");
  }

  @Test
  void reportsTheProgressOfAStoppedRun() {
    BenchResult result =
        new ResultSamples()
            .status(BenchResult.Status.INTERRUPTED)
            .row(ResultSamples.put(3), 2, 1.6)
            .build();
    Summary summary = Summary.of(result);

    assertThat(summary.standing().badge()).isEqualTo(Badge.PARTIAL);
    assertThat(summary.standing().reason()).isEqualTo("Stopped by the user after 2 runs.");
    assertThat(summary.answer())
        .matches("3 members served a single client at 6\\d\\d writes/s \\(p99 .* ms\\)\\.");
    assertThat(Summary.of(new ResultSamples().build()).standing().reason())
        .isEqualTo("Nothing was measured.");
  }

  @Test
  void saysWhichRatesAClusterKeptUpWith() {
    OpenSamples open = new OpenSamples();
    ResultSamples samples = new ResultSamples();
    for (double rate : new double[] {500, 1000}) {
      Scenario scenario = OpenSamples.put(DriverKind.LEAN, rate, Arrival.CONSTANT);
      samples.row(scenario, open.runs(samples, scenario, 4));
    }
    Summary summary = Summary.of(samples.build());

    assertThat(summary.title()).isEqualTo("etcd 3.6.4, 3 members at fixed rates");
    assertThat(summary.answer())
        .matches("3 members kept up with 1,000 writes/s \\(p99 \\d\\.\\d ms\\)\\.");
  }

  @Test
  void summarizesSeveralTestsAtTheSameRateInOneSentence() {
    assertThat(Summary.of(gentle(Target.LEADER, Target.ALL, Target.FOLLOWERS)).answer())
        .matches(
            "3 members kept up with 500 requests/s in all 3 tests\\. The highest p99 latency was \\d\\.\\d ms\\.");
  }

  @Test
  void namesTheTargetsOfTestsWithTheSameOperation() {
    assertThat(Summary.of(gentle(Target.LEADER, Target.ALL)).answer())
        .contains("500 writes/s to the leader (p99", "500 writes/s over all members (p99");
  }

  private static BenchResult gentle(Target... targets) {
    OpenSamples open = new OpenSamples();
    ResultSamples samples = new ResultSamples();
    Scenario put = OpenSamples.put(DriverKind.LEAN, 500, Arrival.CONSTANT);
    for (Target target : targets) {
      Scenario scenario = ScenarioBuilder.copyOf(put).target(target).build();
      samples.row(scenario, open.runs(samples, scenario, 4));
    }
    return samples.build();
  }

  @Test
  void namesThePhaseThatOverloadedTheCluster() {
    ResultSamples samples = new ResultSamples();
    Scenario scenario = OpenSamples.phases();
    samples.row(scenario, new OpenSamples().runs(samples, scenario, 4));

    assertThat(Summary.of(samples.build()).answer())
        .startsWith("3 members kept up with 3,250 writes/s")
        .endsWith(", but not with 6,000 writes/s.");
  }

  @Test
  void importedFiguresArePreliminary() {
    Summary summary = Summary.of(StoredImport.twoSizes());

    assertThat(summary.title())
        .isEqualTo("etcd 3.5.16, imported results: 7 members compared with 3");
    assertThat(summary.standing().badge()).isEqualTo(Badge.INVALID);
  }

  @Test
  void checksEachSizeAgainstTheUsersTargets() {
    Summary summary =
        Summary.of(
            sizes(5, 3.2),
            List.of(Slo.parse("put.mean<2ms"), Slo.parse("range.qps>5"), Slo.parse("qps>1")));

    assertThat(summary.objectives())
        .extracting(of -> of.outcomes().stream().map(Objective.Outcome::verdict).toList())
        .containsExactly(
            List.of(Objective.Verdict.MET, Objective.Verdict.MISSED),
            List.of(Objective.Verdict.UNKNOWN, Objective.Verdict.UNKNOWN),
            List.of(Objective.Verdict.MET, Objective.Verdict.MET));
    assertThat(summary.missed()).isTrue();
    assertThat(summary.objectives().get(0).outcomes().get(1).worst()).isCloseTo(3.2, within(0.1));
  }

  @Test
  void anInvalidRowCanMissATargetButNeverMeetsIt() {
    BenchResult result =
        new ResultSamples()
            .row(ResultSamples.put(3), 5, 1.6)
            .row(ResultSamples.put(7), 5, 3.2, ELECTION)
            .build();

    assertThat(
            Summary.of(result, List.of(Slo.parse("put.mean<1s"), Slo.parse("put.mean<2ms")))
                .objectives())
        .extracting(of -> of.outcomes().stream().map(Objective.Outcome::verdict).toList())
        .containsExactly(
            List.of(Objective.Verdict.MET, Objective.Verdict.UNKNOWN),
            List.of(Objective.Verdict.MET, Objective.Verdict.MISSED));
  }

  @Test
  void aWithheldLatencyIsNotShownButCanMeetATargetAsAnUpperBound() {
    BenchResult result =
        new ResultSamples().row(ResultSamples.put(3), 5, 1.6).withholding(Slo.Figure.MEAN).build();
    Summary summary = Summary.of(result, List.of(Slo.parse("mean<2ms")));
    Figures figures = summary.tests().get(0).figures().get(0);

    assertThat(figures.meanMs()).isNaN();
    assertThat(figures.perSec()).isBetween(600.0, 650.0);
    assertThat(summary.standing().badge()).isEqualTo(Badge.RESULT);
    assertThat(summary.objectives().get(0).outcomes().get(0).verdict())
        .isEqualTo(Objective.Verdict.MET);
  }
}
