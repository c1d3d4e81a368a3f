package org.etcdbench.core.run.benchmark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.etcdbench.core.plan.FreshMembers;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.ProfileOverride;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Scenarios;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RunOrderTest {

  private static List<RunOrder.Turn> turns(
      List<Scenario> tests, int runs, FreshMembers fresh, Optional<MemberCpus> cpus) {
    PlannedRuns planned =
        PlannedRuns.only(
            plan("fresh-members=" + fresh.name().toLowerCase(Locale.ROOT)).with(tests));
    return IntStream.rangeClosed(1, runs)
        .boxed()
        .flatMap(run -> RunOrder.of(planned, run, cpus).stream())
        .toList();
  }

  private static Plan plan(String override) {
    return assertDoesNotThrow(
        () ->
            Profiles.parse(
                "order.yaml",
                "scenarios: [{operation: put}]",
                List.of(ProfileOverride.parse(override)),
                MemberNames.ours()));
  }

  private static List<String> order(int runs, Scenario... scenarios) {
    return order(FreshMembers.TEST, runs, scenarios);
  }

  private static List<String> order(FreshMembers fresh, int runs, Scenario... scenarios) {
    return turns(List.of(scenarios), runs, fresh, Optional.empty()).stream()
        .flatMap(turn -> turn.entries().stream())
        .map(
            entry ->
                "m%d c%d r%d"
                    .formatted(
                        entry.scenario().members(),
                        entry.scenario().clients().orElseThrow(),
                        entry.run()))
        .toList();
  }

  @Test
  void interleavesSizesForwardsAndBackwards() {
    assertThat(order(3, Scenarios.put(3, 1), Scenarios.put(7, 1)))
        .containsExactly("m3 c1 r1", "m7 c1 r1", "m7 c1 r2", "m3 c1 r2", "m3 c1 r3", "m7 c1 r3");
  }

  @Test
  void reversesTheRowsInEvenRepetitions() {
    assertThat(
            order(
                2,
                Scenarios.put(3, 9),
                Scenarios.put(3, 1),
                Scenarios.put(5, 9),
                Scenarios.put(5, 1),
                Scenarios.put(7, 9)))
        .containsExactly(
            "m3 c9 r1",
            "m5 c9 r1",
            "m7 c9 r1",
            "m3 c1 r1",
            "m5 c1 r1", //
            "m5 c1 r2",
            "m3 c1 r2",
            "m7 c9 r2",
            "m5 c9 r2",
            "m3 c9 r2");
  }

  @Test
  void goesBackwardsInEveryOtherRepetitionWhereTestsShareACluster() {
    assertThat(
            order(
                FreshMembers.REPETITION,
                3,
                Scenarios.put(3, 9),
                Scenarios.put(7, 9),
                Scenarios.put(3, 1),
                Scenarios.put(7, 1)))
        .containsExactly(
            "m3 c9 r1",
            "m3 c1 r1",
            "m7 c9 r1",
            "m7 c1 r1", //
            "m7 c1 r2",
            "m7 c9 r2",
            "m3 c1 r2",
            "m3 c9 r2", //
            "m3 c9 r3",
            "m3 c1 r3",
            "m7 c9 r3",
            "m7 c1 r3");
  }

  private static List<String> turns(FreshMembers fresh, MemberCpus.Method method) {
    List<Scenario> tests =
        List.of(
            Scenarios.put(3, 1),
            Scenarios.put(7, 1),
            Scenarios.put(3, 50),
            Scenarios.put(7, 50),
            Scenarios.put(3, 100),
            Scenarios.put(7, 100));
    return turns(tests, 1, fresh, Optional.of(new MemberCpus(0.1, "by a test", method))).stream()
        .map(
            turn ->
                turn.entries().stream()
                    .map(
                        entry ->
                            "m%d c%d%s"
                                .formatted(
                                    entry.scenario().members(),
                                    entry.scenario().clients().orElseThrow(),
                                    entry.unlimited() ? " unlimited" : ""))
                    .collect(Collectors.joining(" + ")))
        .toList();
  }

  @ParameterizedTest
  @EnumSource
  void loadsAllSizesAtOnceInThroughputTestsAndLimitsNoOtherTest(FreshMembers fresh) {
    assertThat(turns(fresh, MemberCpus.Method.SIMULTANEOUS_QUOTA))
        .containsExactlyInAnyOrder(
            "m3 c1 unlimited", "m7 c1 unlimited", "m3 c50 + m7 c50", "m3 c100 + m7 c100");
  }

  @Test
  void keepsLimitedAndUnlimitedTestsOnSeparateClusters() {
    assertThat(turns(FreshMembers.REPETITION, MemberCpus.Method.ALTERNATING_QUOTA))
        .containsExactly(
            "m3 c50", "m3 c100", "m7 c50", "m7 c100", "m3 c1 unlimited", "m7 c1 unlimited");
  }

  @ParameterizedTest
  @EnumSource(names = {"DEDICATED", "REQUESTED_QUOTA"})
  void appliesDedicatedOrRequestedCpusToEveryTest(MemberCpus.Method method) {
    assertThat(turns(FreshMembers.TEST, method))
        .containsExactly("m3 c1", "m7 c1", "m3 c50", "m7 c50", "m3 c100", "m7 c100");
  }

  @ParameterizedTest
  @EnumSource
  void hasEachRunOfEachScenarioOnce(FreshMembers fresh) {
    List<Scenario> scenarios = new ArrayList<>();
    for (int members = 1; members <= 9; members++) {
      for (int clients = 1; clients <= 4; clients++) {
        scenarios.add(Scenarios.put(members, clients));
      }
    }

    List<RunOrder.Turn> order = turns(scenarios, 5, fresh, Optional.empty());

    assertThat(order).hasSize(9 * 4 * 5).doesNotHaveDuplicates();
  }
}
