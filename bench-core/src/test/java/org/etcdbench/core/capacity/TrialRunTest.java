package org.etcdbench.core.capacity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.ProfileException;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.result.CapacityTrial;
import org.etcdbench.core.result.OverheadSamples;
import org.etcdbench.core.result.TrialReason;
import org.etcdbench.core.result.TrialVerdict;
import org.etcdbench.core.run.scenario.MeasuredRun;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Slo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Writes of 40 ms, whose first watcher takes 50 ms and whose last takes 300 ms. */
class TrialRunTest {
  private static final Lateness NONE_LATE = new Lateness(100, 1000, 0, 0, 0);
  private static final Lateness ALL_LATE = new Lateness(100, 1000, 1, 100, 10_000);

  private static Scenario test(String keys) throws ProfileException {
    return Profiles.parse(
            "p", "scenarios: [{ rate: 10, " + keys + " }]", List.of(), MemberNames.ours())
        .scenarios()
        .get(0);
  }

  private static CapacityTrial shown(Scenario test, List<String> targets, Lateness... lateness) {
    int parts = test.parts().size();
    MeasuredRun measured =
        new MeasuredRun(
            OverheadSamples.run(1000, 40, 0),
            IntStream.rangeClosed(1, parts)
                .mapToObj(part -> OverheadSamples.run(1000, part == parts ? 300 : 50, 0))
                .toList());
    List<Criterion> criteria = targets.stream().map(Slo::parse).map(Criterion::of).toList();
    return new TrialRun(new Trial(10, false, List.of(lateness), null), criteria, test, measured)
        .shown(
            TrialReason.FIRST,
            TrialVerdict.UNDECIDED,
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
  }

  @Test
  void aMissedTargetOnWatchersShowsTheLastWatchersLatency() throws ProfileException {
    CapacityTrial shown =
        shown(
            test("operation: put, watchers: 200"),
            List.of("put.p99<50ms", "watch.p99<100ms"),
            NONE_LATE,
            ALL_LATE);

    assertThat(shown.only()).contains(Operation.WATCH);
    assertThat(shown.latePct()).isEqualTo(100);
    assertThat(shown.p99().orElseThrow()).isCloseTo(300, withinPercentage(1));
  }

  @ParameterizedTest
  @CsvSource({"put.p99<50ms, PUT, 40", "put.p99<1s, WATCH, 300"})
  void withoutLateRequestsTheTargetClosestToItsLimitIsShown(
      String writes, Operation expected, double p99Ms) throws ProfileException {
    CapacityTrial shown =
        shown(
            test("operation: put, watchers: 200"),
            List.of(writes, "watch.p99<500ms"),
            NONE_LATE,
            NONE_LATE);

    assertThat(shown.only()).contains(expected);
    assertThat(shown.p99().orElseThrow()).isCloseTo(p99Ms, withinPercentage(1));
  }

  @Test
  void aTargetOnOneCallOfAMixShowsOnlyThatCall() throws ProfileException {
    CapacityTrial shown =
        shown(
            test("mix: [{ operation: put, share: 50 }, { operation: range, share: 50 }]"),
            List.of("put.p99<100ms"),
            NONE_LATE);

    assertThat(shown.only()).contains(Operation.PUT);
    assertThat(shown.p99().orElseThrow()).isCloseTo(50, withinPercentage(1));
  }

  @Test
  void aTestOfOneOperationNamesNone() throws ProfileException {
    assertThat(shown(test("operation: put"), List.of("put.p99<100ms"), NONE_LATE).only()).isEmpty();
  }
}
