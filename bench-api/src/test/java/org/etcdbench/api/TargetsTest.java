package org.etcdbench.api;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofNanos;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.scenario.Slo.Figure;
import org.etcdbench.report.summary.Objective;
import org.etcdbench.report.summary.Objective.Verdict;
import org.etcdbench.runner.Experiment;
import org.junit.jupiter.api.Test;

class TargetsTest {
  private static ResultSamples puts(Finding... findings) {
    return new ResultSamples().row(ResultSamples.put(3), 5, 2, findings);
  }

  private static Result with(ResultSamples samples, String... targets) {
    return new Result(
        samples.build().withObjectives(Stream.of(targets).map(Slo::parse).toList()),
        Optional.empty());
  }

  @Test
  void passesIfEveryTargetIsMet() {
    Result result = with(puts(), "put.mean<3ms", "qps>1");

    result.assertTargets();

    assertThat(result.targets()).hasSize(2).allMatch(Objective::met);
    assertThat(result.targets().get(0).outcomes().get(0).worst()).isBetween(1.99, 2.01);
  }

  @Test
  void failsIfOneTargetIsMissedEvenIfAnotherIsUnknown() {
    Result result = with(puts(), "range.mean<1s", "put.mean<1ms");

    assertThat(result.targets()).extracting(Objective::missed).containsExactly(false, true);
    assertThatThrownBy(result::assertTargets)
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("FAIL put.mean<1ms");
  }

  @Test
  void failsIfAnOverloadedTestMissesItsTarget() {
    Result result = with(puts(new Finding(Finding.Code.OVERLOADED, "behind")), "mean<1ms");

    assertThatThrownBy(result::assertTargets).isInstanceOf(AssertionError.class);
  }

  @Test
  void isInconclusiveIfNoTestMeasuredATarget() {
    assertThatThrownBy(with(puts(), "put.mean<3ms", "range.mean<1s")::assertTargets)
        .isInstanceOf(InconclusiveException.class)
        .hasMessageContaining("UNKNOWN range.mean<1000ms");
  }

  @Test
  void namesTheRequestsThatAPercentileNeeds() {
    ResultSamples few = new ResultSamples().row(ResultSamples.put(3), 1, 2);

    assertThatThrownBy(with(few, "p99.9<1s")::assertTargets)
        .isInstanceOf(InconclusiveException.class)
        .hasMessageContaining("requires 10000 requests");
  }

  @Test
  void doesNotPassIfAnotherRowIsInvalid() {
    assertThatThrownBy(withInvalidReads(Finding.Code.NOT_STEADY)::assertTargets)
        .isInstanceOf(InconclusiveException.class);
    assertThatThrownBy(withInvalidReads(Finding.Code.ERRORS)::assertTargets)
        .isInstanceOf(BenchException.class);
  }

  private static Result withInvalidReads(Finding.Code reason) {
    return with(
        puts()
            .row(ResultSamples.range(3, Consistency.SERIALIZABLE), 5, 1, new Finding(reason, "x")),
        "put.mean<3ms");
  }

  @Test
  void callsThatDidNotWaitCanMissALatencyTargetButNotMeetOne() {
    ResultSamples calls = calls(Finding.Code.CODE_DID_NOT_WAIT);

    assertThat(with(calls, "p50<1s", "mean<1ms", "qps>1", "errors<1%").targets())
        .extracting(target -> target.outcomes().get(0).verdict())
        .containsExactly(Verdict.UNKNOWN, Verdict.MISSED, Verdict.MET, Verdict.MET);
    assertThatThrownBy(with(calls, "p50<1s")::assertTargets)
        .isInstanceOf(InconclusiveException.class);
    assertThat(with(calls, "p50<1s").as("junit")).contains("TARGET_UNKNOWN");
    with(calls.row(ResultSamples.put(3), 5, 2), "put.p50<1s").assertTargets();
  }

  @Test
  void requestsThatWereNotAwaitedAreAFaultOfTheCode() {
    Result result = with(calls(Finding.Code.REQUESTS_NOT_AWAITED), "p50<1s");

    assertThat(result.targets()).noneMatch(Objective::met);
    assertThatThrownBy(result::assertTargets).isInstanceOf(BenchException.class);
  }

  @Test
  void codeThatSentNothingCanMeetALatencyTarget() {
    with(calls(Finding.Code.CODE_SENT_NOTHING), "p50<1s").assertTargets();
  }

  private static ResultSamples calls(Finding.Code code) {
    return new ResultSamples().row(Scenarios.custom(), 5, 2, new Finding(code, "x"));
  }

  @Test
  void doesNotPassWithoutATarget() {
    assertThat(with(puts()).targets()).isEmpty();
    assertThatIllegalStateException().isThrownBy(with(puts())::assertTargets);
  }

  @Test
  void aCapacitySearchHasNoOutcomesOfTargets() {
    Result search =
        EtcdBench.load(
            Path.of(
                "../bench-model/src/test/resources/org/etcdbench/core/result/store/e668f1c/capacity"));

    assertThatIllegalStateException().isThrownBy(search::targets);
  }

  @Test
  void typedTargetsAddUpAndCanNameCustomCode() throws Exception {
    Bench bench =
        EtcdBench.local(1)
            .slo("save", Figure.P50, ofNanos(250_000))
            .measure("put")
            .measureBlocking("save", test -> test, (test, i) -> {})
            .slo(Figure.P999, ofMillis(20))
            .slo(Slo.parse("put.qps>500"));

    assertThat(
            bench
                .launch(RunMethod.RUN, new Experiment.Run())
                .prepare()
                .preview()
                .plan()
                .source()
                .objectives())
        .extracting(Slo::text)
        .containsExactly("call(save).p50<0.25ms", "p99.9<20ms", "put.qps>500");
  }

  @Test
  void refusesATimeForAFigureThatIsNoLatency() {
    Bench bench = EtcdBench.local(1);

    assertThatIllegalArgumentException().isThrownBy(() -> bench.slo(Figure.QPS, ofMillis(1)));
    assertThatIllegalArgumentException().isThrownBy(() -> bench.slo(Figure.P99, Duration.ZERO));
  }
}
