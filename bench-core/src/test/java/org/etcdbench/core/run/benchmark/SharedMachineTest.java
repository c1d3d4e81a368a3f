package org.etcdbench.core.run.benchmark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.MachineUse;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.run.scenario.MeasuredRun;
import org.junit.jupiter.api.Test;

class SharedMachineTest {

  private static final long SECOND_NS = 1_000_000_000;

  /** A run during which the whole generator used 0.4 CPU. */
  private static MeasuredRun run(int position, long requests, double busyPct) {
    IterationResult iteration =
        ResultParts.iteration(SECOND_NS, List.of())
            .with(
                IterationResult::generator,
                ResultParts.generator(SECOND_NS, 400_000_000, 30, requests, null, null))
            .build();
    Observations seen =
        ResultParts.observations(List.of())
            .with(Observations::machine, new MachineUse(2, busyPct, 0, null))
            .build();
    return new MeasuredRun(
        ResultParts.run(List.of(iteration))
            .with(RunResult::position, position)
            .with(RunResult::observed, seen)
            .build(),
        List.of());
  }

  @Test
  void givesEachRunTheGeneratorTimeOfItsOwnRequests() {
    List<MeasuredRun> runs = List.of(run(1, 10_000, 60), run(2, 30_000, 60));

    assertThat(runs.stream().map(new SharedMachine(runs, true)::apportioned))
        .extracting(
            own -> own.run().measured().get(0).recordedGenerator().orElseThrow().cpuUsPerRequest())
        .containsExactly(10.0, 10.0);
  }

  @Test
  void doesNotBlameOtherProgramsForTheOtherRun() {
    List<MeasuredRun> runs = List.of(run(1, 10_000, 60), run(2, 30_000, 60));

    RunResult first = new SharedMachine(runs, true).apportioned(runs.get(0)).run();

    // three quarters of 0.4 CPU, on a machine with two
    assertThat(first.observations().flatMap(Observations::machineUse).orElseThrow().otherRunsPct())
        .isCloseTo(15, within(1e-9));
    assertThat(first.findings()).isEmpty();
  }

  @Test
  void notesThatClustersMayHaveSlowedEachOtherOnASaturatedMachine() {
    List<MeasuredRun> runs = List.of(run(1, 10_000, 95), run(2, 30_000, 95));

    assertThat(new SharedMachine(runs, true).apportioned(runs.get(0)).run().findings())
        .extracting(Finding::code)
        .containsExactly(Finding.Code.CLUSTERS_INTERFERED);
  }
}
