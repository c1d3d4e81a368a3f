package org.etcdbench.core.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.HdrHistogram.Histogram;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.GeneratorResult;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.MachineUse;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.OutcomeResult;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.scenario.Outcome;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompilationChecksTest {
  private static final long S = 1_000_000_000;

  @ParameterizedTest
  @CsvSource({
    "60 0 0 0 0, 100, 1, true",
    "40 0 0 0 0, 100, 1, false",
    "11, 100, 1, true",
    "9, 100, 1, false",
    // with idle CPUs, only a latency that includes much of the generator's work can have changed
    "90, 10, 1, true",
    "90, 10, 100, false",
    "90, 100, 100, true"
  })
  void warnsIfCompilationCanHaveChangedTheFigures(
      String percentByRun, double busyPct, long latencyMs, boolean warns) {
    List<RunResult> runs = new ArrayList<>();
    for (String pct : percentByRun.split(" ", -1)) {
      runs.add(run(runs.size() + 1, Long.parseLong(pct) * S / 100, busyPct, latencyMs));
    }

    List<Finding> findings =
        new Judge(0, false).judge(ResultSamples.put(3), runs).verdict().findings();

    assertThat(findings)
        .filteredOn(finding -> finding.code() == Finding.Code.GENERATOR_COMPILING)
        .hasSize(warns ? 1 : 0)
        .noneMatch(Finding::invalidates);
  }

  @ParameterizedTest
  @CsvSource({
    "true, -p generator-warmup=steady",
    "false, -p warmup.time=5s -p measurement.time=5s"
  })
  void advisesTheGeneratorsWarmupOnlyIfItWasOff(boolean off, String options) {
    List<Finding> findings =
        new Judge(0, false, off)
            .judge(ResultSamples.put(3), List.of(run(1, S / 2, 100, 1)))
            .verdict()
            .findings();

    assertThat(findings).extracting(Finding::message).anyMatch(text -> text.endsWith(options));
  }

  /** 1,000 requests in a second, each of which costs the generator 0.2 ms. */
  private static RunResult run(int number, long compilationNs, double busyPct, long latencyMs) {
    long ns = latencyMs * 1_000_000;
    Histogram times = Latency.newHistogram();
    times.recordValueWithCount(ns, 1000);
    Latency latency = Latency.of(times, 1000 * ns, ns, ns);
    IterationResult window =
        ResultParts.iteration(S, List.of(new OutcomeResult(Outcome.OK, latency, latency, null)))
            .with(
                IterationResult::generator,
                new GeneratorResult(
                    S,
                    S / 5 + compilationNs,
                    20,
                    1000,
                    null,
                    null,
                    null,
                    compilationNs,
                    null,
                    null))
            .build();
    return ResultParts.run(List.of(window))
        .with(RunResult::run, number)
        .with(RunResult::position, number)
        .with(
            RunResult::observed,
            ResultParts.observations(List.of())
                .with(Observations::machine, new MachineUse(2, busyPct, 0, null))
                .with(Observations::membersHere, List.of())
                .build())
        .build();
  }
}
