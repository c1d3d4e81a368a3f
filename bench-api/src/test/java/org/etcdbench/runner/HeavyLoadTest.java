package org.etcdbench.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.profile.MemberNames;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeavyLoadTest {
  private static final Duration OBSERVED = Duration.ofMinutes(10);

  private static Plan plan(String test) {
    return TestProfiles.plan("members: 3\nscenarios: [{ " + test + " }]");
  }

  private static List<String> observed(RunProfile profile) {
    return HeavyLoad.concurrent(
        new ObservePlanner(OBSERVED).adapt(profile).plan(MemberNames.ours()), OBSERVED);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          operation: put, rate: 50                             | false
          operation: put, rate: 51                             | true
          operation: put, rate: [10, 51]                       | true
          operation: range, load: 1/1                          | true
          operation: lock, rate: 25                            | false
          operation: lock, rate: 26                            | true
          operation: expiry, rate: 10, key-space: 50           | false
          operation: expiry, rate: 10, key-space: 51           | true
          operation: put, rate: 50, conns: 100                 | false
          operation: put, rate: 50, conns: 101                 | true
          operation: put, rate: 50, value-size: 100KiB         | true
          operation: range, rate: 1, key-space: 1000000        | true
          """)
  void aLoadIsHeavyOnlyBeyondALimitOfTheGentleLoad(String test, boolean heavy) {
    assertThat(!HeavyLoad.inTurn(plan(test), List.of()).isEmpty()).isEqualTo(heavy);
  }

  @Test
  void aSlowRateIsHeavyIfItReadsLargeRangesOfExistingKeys() {
    Plan plan = plan("operation: put, rate: 1");

    assertThat(HeavyLoad.inTurn(plan, List.of(rangeOf(2 << 20)))).isEmpty();
    assertThat(HeavyLoad.inTurn(plan, List.of(rangeOf(3 << 20)))).hasSize(1);
  }

  private static ExistingRanges.Sized rangeOf(double bytesPerSec) {
    return new ExistingRanges.Sized("list", 0, bytesPerSec, "", Duration.ZERO);
  }

  @Test
  void theUnchangedObserveProfileIsGentle() {
    assertThat(observed(TestProfiles.builtIn("observe"))).isEmpty();
  }

  @Test
  void aBuiltInProfileIsHeavyIfItIsObservedAtItsFullRate() {
    assertThat(observed(TestProfiles.builtIn("check-perf"))).isNotEmpty();
  }

  @Test
  void gentleTestsAreHeavyIfManyRunAtTheSameTime() {
    String text = "members: 3\nscenarios: [{ operation: put, rate: 50, value-size: [1, 2, 3] }]";

    assertThat(HeavyLoad.inTurn(TestProfiles.plan(text), List.of())).isEmpty();
    assertThat(observed(TestProfiles.of(text))).containsExactly("150 requests/s");
  }
}
