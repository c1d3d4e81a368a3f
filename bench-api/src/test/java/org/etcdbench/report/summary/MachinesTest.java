package org.etcdbench.report.summary;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.etcdbench.cluster.cpu.SimulatedMachine;
import org.etcdbench.core.driver.LoopCounts;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.ProfileException;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.run.benchmark.PlannedRuns;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.BuiltInProfiles;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Follows the profile quick from a machine's topology to the kind of its headline. */
@QuickSystemTest
class MachinesTest {

  @TempDir private Path root;

  private static Plan quick() throws ProfileException {
    return Profiles.parse(
        "quick", BuiltInProfiles.text("quick").orElseThrow(), List.of(), MemberNames.ours());
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # machine               |HT|1T|usable|quota| method             |share|first|generator|loops|runs
          2 cores                 | 0| 2|  2 | true  | SIMULTANEOUS_QUOTA | 0.12 |    |  2 |  1 | 68
          2 cores, no privileges  | 0| 2|  2 | false |                    |      |    |  2 |  1 | 68
          GitHub runner           | 2| 0|  4 | true  | SIMULTANEOUS_QUOTA | 0.12 |    |  4 |  1 | 68
          4 cores                 | 0| 4|  4 | true  | SIMULTANEOUS_QUOTA | 0.24 |    |  4 |  1 | 68
          4 x HT                  | 4| 0|  8 | true  | SIMULTANEOUS_QUOTA | 0.24 |    |  8 |  2 | 68
          6 x HT                  | 6| 0| 12 | true  | SIMULTANEOUS_QUOTA | 0.36 |    | 12 |  3 | 68
          8 x HT                  | 8| 0| 16 | true  | SIMULTANEOUS_QUOTA | 0.48 |    | 16 |  4 | 68
          unequal cores           | 6| 8| 20 | true  | SIMULTANEOUS_QUOTA | 0.84 |    | 20 |  5 | 68
          unequal, no privileges  | 6| 8| 20 | false |                    |      |    | 20 |  5 | 68
          9 cores                 | 0| 9|  9 | false | DEDICATED          | 1    |  2 |  2 |  2 | 92
          12 cores                | 0|12| 12 | false | DEDICATED          | 1    |  5 |  5 |  5 | 92
          16 cores, also WSL2     | 0|16| 16 | true  | DEDICATED          | 1    |  9 |  9 |  9 | 92
          10 x HT                 |10| 0| 20 | false | DEDICATED          | 2    |  6 |  6 |  3 | 92
          16 x HT                 |16| 0| 32 | false | DEDICATED          | 2    | 18 | 18 |  9 | 92
          32 cores                | 0|32| 32 | false | DEDICATED          | 3    | 11 | 11 | 11 | 92
          64 cores                | 0|64| 64 | false | DEDICATED          | 4    | 36 | 36 | 16 | 92
          32 x HT                 |32| 0| 64 | false | DEDICATED          | 4    | 36 | 36 | 16 | 92
          container, 2 of 64 CPUs |32| 0|  2 | false |                    |      |    | 64 |  1 | 68
          """)
  void everyLinuxMachineGivesTheEstimate(
      String name,
      int coresOfTwoThreads,
      int coresOfOneThread,
      int usableCpus,
      boolean allowsQuota,
      MemberCpus.@Nullable Method method,
      @Nullable Double shareCpus,
      @Nullable Integer firstMemberCpu,
      int generatorCpus,
      int loops,
      int runs)
      throws Exception {
    List<Integer> threadsByCore = new ArrayList<>(Collections.nCopies(coresOfTwoThreads, 2));
    threadsByCore.addAll(Collections.nCopies(coresOfOneThread, 1));
    int threads = 2 * coresOfTwoThreads + coresOfOneThread;
    SimulatedMachine machine = new SimulatedMachine(root, threadsByCore, usableCpus, allowsQuota);
    Plan plan = quick();

    MemberCpus cpus = machine.select(plan.cpuDemand());
    PlannedRuns planned = PlannedRuns.of(plan, cpus);
    Summary summary = Summary.of(PlannedSamples.of(cpus, planned));

    assertThat(cpus.method()).as(name).isEqualTo(method);
    assertThat(cpus.share()).isEqualTo(shareCpus);
    assertThat(machine.generatorCpus()).isEqualTo(range(0, generatorCpus));
    assertThat(machine.memberCpus().stream().flatMap(List::stream).toList())
        .isEqualTo(firstMemberCpu == null ? List.of() : range(firstMemberCpu, threads));
    assertThat(machine.commonCpu()).isEqualTo(threads - 1);
    assertThat(plan.scenarios())
        .filteredOn(Scenario::saturates)
        .extracting(test -> LoopCounts.besideMembers(test, usableCpus, machine.generatorCores()))
        .containsOnly(loops);
    assertThat(planned.runs(0, plan.repetitions())).isEqualTo(runs);
    assertThat(summary.standing().badge()).isEqualTo(Standing.Badge.RESULT);
    assertThat(summary.headline().changes())
        .hasSize(4)
        .extracting(HeadlineChange::basis)
        .containsOnly(HeadlineChange.Basis.ESTIMATED);
  }

  @Test
  void aMachineWithoutPinningOrCpuTimeGivesMeasurements() throws ProfileException {
    PlannedRuns planned = PlannedRuns.only(quick());

    Summary summary = Summary.of(PlannedSamples.withoutCpuTime(planned));

    assertThat(summary.headline().changes())
        .extracting(HeadlineChange::basis)
        .containsOnly(HeadlineChange.Basis.MEASURED);
  }

  private static List<Integer> range(int from, int toExclusive) {
    return IntStream.range(from, toExclusive).boxed().toList();
  }
}
