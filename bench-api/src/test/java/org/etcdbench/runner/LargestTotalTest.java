package org.etcdbench.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.result.Invocation;
import org.etcdbench.core.run.benchmark.WriteForecast;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LargestTotalTest {
  private static final long ROOM_BYTES = 1_900_000_000;
  private static final long HUGE = 100_000_000;

  private static Plan plan(int runs, String... tests) {
    String text =
        "members: 3\nwarmup: { iterations: 0 }\niteration-limit: 7h\nruns: "
            + runs
            + "\nscenarios: "
            + List.of(tests);
    return new RunProfile("put", text, List.of(), Set.of())
        .plan(MemberNames.ours())
        .withAllReplacements();
  }

  private static String test(String keys, String length) {
    return "{ "
        + keys
        + ", key-size: 8, value-size: 256, measurement: { iterations: 1, "
        + length
        + " } }";
  }

  private static String closed(String operation, long keySpace, long total) {
    return test(
        "load: 1/1, operation: " + operation + ", key-space: " + keySpace, "total: " + total);
  }

  private static String advice(String command, Plan plan) {
    return LargestTotal.of(plan, Optional.of(new Invocation(command, List.of(), List.of())))
        .within(ROOM_BYTES);
  }

  private static long total(Plan plan) {
    return Long.parseLong(advice("benchmark", plan).replaceAll("\\D", ""));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 5})
  void theTotalNearlyFillsTheRoomWithAllRunsAndReplacements(int runs) {
    long total = total(plan(runs, closed("put", 1, HUGE)));

    assertThat(WriteForecast.foreseenBytes(plan(runs, closed("put", 1, total))))
        .isBetween(ROOM_BYTES * 9 / 10, ROOM_BYTES);
  }

  @Test
  void leavesRoomToDeleteManyKeys() {
    assertThat(total(plan(1, closed("put", HUGE, HUGE))))
        .isLessThan(total(plan(1, closed("put", 1, HUGE))));
  }

  @Test
  void leavesHalfOfASmallRoomForWritesThatAreCountedTwice() {
    // 1,000 puts of 696 bytes fill the room
    assertThat(new LargestTotal(plan(1, closed("put", 1, HUGE)), "--total").within(696_000))
        .contains("--total=489 ");
  }

  @Test
  void aFixedRateAllowsTheSameTotal() {
    assertThat(total(plan(1, test("operation: put, rate: 7000, key-space: 1", "time: 1h"))))
        .isEqualTo(total(plan(1, closed("put", 1, HUGE))));
  }

  @Test
  void namesNoTotalIfThePrefillAloneIsTooLarge() {
    assertThat(advice("benchmark", plan(1, closed("range", 5_000_000, HUGE))))
        .doesNotContain("--total");
  }

  @Test
  void namesNoTotalForACommandWithoutThatOption() {
    assertThat(advice("run", plan(1, closed("put", 1, HUGE)))).doesNotContain("--total");
  }
}
