package org.etcdbench.report.util;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.ProfileException;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Cause;
import org.etcdbench.core.result.GeneratorResult;
import org.etcdbench.core.result.Indicator;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.MachineUse;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.MetricReading;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.testing.RecordBuilder;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pinned members, and an existing cluster that is measured from a machine with 2 CPUs. */
class OtherProcessesTest {

  /** The generator's and the member's use are in percent of one CPU. */
  private static BenchResult measured(
      int perSec, double busyPct, long generatorPct, @Nullable Double memberPct, boolean here)
      throws ProfileException {
    Scenario test =
        Profiles.parse(
                "p.yaml",
                "scenarios: [{ operation: put, rate: " + perSec + " }]",
                List.of(),
                MemberNames.ours())
            .scenarios()
            .get(0);
    ResultSamples samples = new ResultSamples();
    RunResult like = samples.run(ResultSamples.put(3), 1, 2, 0);
    GeneratorResult generator = ResultParts.generator(100, generatorPct, 10, 100, null, null);
    List<IterationResult> iterations =
        like.iterations().stream()
            .map(i -> RecordBuilder.copyOf(i).with(IterationResult::generator, generator).build())
            .toList();
    Observations seen =
        ResultParts.observations(memberPct == null ? List.of() : List.of(member(memberPct)))
            .with(Observations::machine, new MachineUse(2, busyPct, 0, null))
            .with(Observations::membersHere, here ? List.of("m1") : List.of())
            .build();
    RunResult run =
        ResultParts.run(iterations)
            .with(RunResult::startedAt, like.startedAt())
            .with(RunResult::keyPrefix, "/etcd-bench/id/")
            .with(RunResult::pinned, like.pinned())
            .with(RunResult::before, like.before())
            .with(RunResult::after, like.after())
            .with(RunResult::observed, seen)
            .build();
    return samples.row(test, List.of(run)).build();
  }

  private static MemberMetrics member(double cpuPct) {
    return new MemberMetrics(
        "m1",
        "http://m1/metrics",
        Instant.EPOCH,
        Instant.EPOCH.plusSeconds(100),
        2,
        0,
        null,
        false,
        Map.of("process_cpu_seconds_total", new MetricReading.Counter(cpuPct)));
  }

  @Test
  void theSummaryWarnsOfABusyGeneratorMachineIfTheMembersAreElsewhere() throws ProfileException {
    assertThat(Summary.of(measured(50, 80, 10, 150.0, false)).warnings())
        .containsExactly(
            "The generator's machine was busy: other processes used 75% of its CPUs, which can raise the measured latencies; run again when the machine is idle.");
  }

  @ParameterizedTest
  @CsvSource({"60, 2, ", "3, 45, 45"})
  void judgesPinnedMembersByTheirOwnCores(
      double machinePct, double coresPct, @Nullable Double notablePct) {
    BenchResult result = new ResultSamples().build();
    ScenarioResult pinned =
        withIndicators(
            Map.of(Indicator.OTHERS_BUSY_PCT, machinePct, Indicator.OTHERS_ON_CORES_PCT, coresPct));

    assertThat(OtherProcesses.notablePct(result, pinned).orElse(null)).isEqualTo(notablePct);
    assertThat(OtherProcesses.clause(Stream.of(pinned)).isPresent()).isEqualTo(notablePct != null);
  }

  @Test
  void comparesWithAnOlderResultByTheWholeMachine() {
    ScenarioResult older = withIndicators(Map.of(Indicator.OTHERS_BUSY_PCT, 5.0));
    ScenarioResult pinned =
        withIndicators(Map.of(Indicator.OTHERS_BUSY_PCT, 5.0, Indicator.OTHERS_ON_CORES_PCT, 1.0));

    assertThat(OtherProcesses.indicator(Stream.of(older, pinned)))
        .isEqualTo(Indicator.OTHERS_BUSY_PCT);
  }

  private static ScenarioResult withIndicators(Map<Indicator, Double> indicators) {
    Scenario test = ResultSamples.put(3);
    return new ScenarioResult(
        test,
        List.of(new ResultSamples().run(test, 1, 2, 0)),
        new Verdict(List.of()),
        ResultParts.cause(Cause.Kind.NONE, List.of(), "none", "", indicators),
        null,
        null);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "an ordinary run, 50, 30, 10, 10, false, false",
    "a busy machine without metrics, 50, 80, 10, , false, true",
    "the use of the generator, 50, 90, 120, 10, false, false",
    "a member on that machine, 50, 80, 10, 100, true, false",
    "a heavy load on a member that may be in a local container, 5000, 95, 30, 140, false, false",
    "a heavy load on unmonitored members, 5000, 95, 30, , false, false",
    "a heavy load that does not explain the use, 5000, 95, 20, 30, false, true"
  })
  void warnsOnlyOfUseThatTheTestDoesNotExplain(
      String name,
      int perSec,
      double busyPct,
      long generatorPct,
      @Nullable Double memberPct,
      boolean here,
      boolean warns)
      throws ProfileException {
    BenchResult result = measured(perSec, busyPct, generatorPct, memberPct, here);

    assertThat(OtherProcesses.warning(List.of(result), row -> true).isPresent())
        .as(name)
        .isEqualTo(warns);
  }
}
