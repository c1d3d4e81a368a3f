package org.etcdbench.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.summary.Objective;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.runner.Workload;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Properties of targets and assertions, checked on slowed results of every workload. */
@QuickSystemTest
class LimitPropertiesTest {
  private static final List<Integer> SLOWDOWNS = List.of(3, 10, 100);

  /** A healthy result has a mean of 1 ms and a p99 of 2.6 ms, and meets these or cannot say. */
  private static final List<Slo> TARGETS =
      Stream.of("mean<1.5ms", "p50<1.5ms", "p90<2ms", "p99<3.5ms", "p99.9<3.5ms", "max<3.5ms")
          .map(Slo::parse)
          .toList();

  private static final Workload CODE = Workload.custom();

  static Stream<Workload> workloads() {
    return Workload.all().map(workload -> workload.withRuns(2));
  }

  @ParameterizedTest
  @MethodSource("workloads")
  void aSlowerResultMissesEveryLatencyTargetHoweverFewRequestsItHas(Workload workload) {
    assertThat(Summary.of(workload.night(0, test -> 1), TARGETS).objectives())
        .noneMatch(Objective::missed);
    for (int factor : SLOWDOWNS) {
      assertThat(Summary.of(workload.night(0, test -> factor), TARGETS).objectives())
          .as("%d times slower", factor)
          .hasSameSizeAs(TARGETS)
          .allMatch(Objective::missed);
    }
  }

  @Test
  void slowerCodeFailsItsAssertionsHoweverFewCallsItCompletes() {
    for (int factor : List.of(3, 10, 100, 1000)) {
      BenchResult slow = CODE.night(0, test -> factor);
      Ratios worse = ratios(slow, healthy());
      Ratios better = ratios(healthy(), slow);

      assertThatThrownBy(() -> worse.p50().assertBelow(1.5)).isInstanceOf(AssertionError.class);
      assertThatThrownBy(() -> worse.p99().assertBelow(1.5)).isInstanceOf(AssertionError.class);
      assertThatThrownBy(() -> worse.throughput().assertAbove(0.7))
          .isInstanceOf(AssertionError.class);
      assertThatThrownBy(() -> better.p99().assertAbove(0.7)).isInstanceOf(AssertionError.class);
    }
  }

  @Test
  void aLowerBoundCannotPassAnAssertion() {
    Ratio ratio = ratios(CODE.night(0, test -> 100), healthy()).p99();

    assertThat(ratio.low()).isBetween(40.0, 100.0);
    assertThat(ratio.high()).isInfinite();
    assertThatThrownBy(() -> ratio.assertBelow(1000)).isInstanceOf(InconclusiveException.class);
  }

  @ParameterizedTest
  @EnumSource(names = {"OVERLOADED", "TIMED_OUT", "NO_ANSWER"})
  void codeThatDidNotKeepUpCanFailAnAssertionButNotPassIt(Finding.Code code) {
    Ratios ratios = ratios(Workload.withFinding(CODE.night(0, test -> 10), code), healthy());

    assertThatThrownBy(() -> ratios.p50().assertBelow(1.5)).isInstanceOf(AssertionError.class);
    assertThatThrownBy(() -> ratios.throughput().assertAbove(0.7))
        .isInstanceOf(AssertionError.class);
    assertThatThrownBy(() -> ratios.p50().assertBelow(50))
        .isInstanceOf(InconclusiveException.class);
  }

  /** Clients that wait equally long complete together, so the window's end cuts off a round. */
  @Test
  void aBrokenLittlesLawAbortsAnAssertionOnlyIfSlownessCannotExplainIt() {
    Finding.Code code = Finding.Code.LITTLES_LAW;
    Ratios slow = ratios(Workload.withFinding(CODE.night(0, test -> 100), code), healthy());
    Ratios spoiled = ratios(Workload.withFinding(CODE.night(0, test -> 3), code), healthy());

    assertThatThrownBy(() -> slow.p99().assertBelow(1.5)).isInstanceOf(AssertionError.class);
    assertThatThrownBy(() -> slow.throughput().assertAbove(0.7)).isInstanceOf(AssertionError.class);
    assertThatThrownBy(spoiled::p99).isInstanceOf(InconclusiveException.class);
  }

  @ParameterizedTest
  @EnumSource(names = {"ERRORS", "OVERLOADED", "TIMED_OUT", "NO_ANSWER"})
  void aResultThatFailedOrDidNotKeepUpFailsTheGateInsteadOfAbortingIt(Finding.Code code) {
    Result slow = result(Workload.withFinding(CODE.night(1, test -> 10), code));

    assertThatThrownBy(() -> slow.gate(result(healthy()))).isInstanceOf(BenchException.class);
  }

  @Test
  void aResultThatLacksATestFailsTheGateInsteadOfAbortingIt() {
    Result empty = result(Workload.withRows(CODE.night(1, test -> 1), List.of()));

    assertThatThrownBy(() -> empty.gate(result(healthy()))).isInstanceOf(BenchException.class);
  }

  @Test
  void aResultThatTheMachineSpoiledAbortsTheGate() {
    Result spoiled =
        result(Workload.withFinding(CODE.night(1, test -> 1), Finding.Code.GENERATOR_LIMITED));

    assertThatThrownBy(() -> spoiled.gate(result(healthy())))
        .isInstanceOf(InconclusiveException.class);
  }

  private static BenchResult healthy() {
    return CODE.night(0, test -> 1);
  }

  private static Result result(BenchResult details) {
    return new Result(details, Optional.empty());
  }

  private static Ratios ratios(BenchResult row, BenchResult base) {
    return new Ratios(result(row).rows().get(0), result(base).rows().get(0));
  }
}
