package org.etcdbench.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.profile.MemberNames;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeavyLoadTest {
  private static final Duration OBSERVED = Duration.ofMinutes(10);

  private static Plan plan(String test) {
    return TestProfiles.plan("members: 3\nscenarios: [{ " + test + " }]");
  }

  private static List<Excess> observed(RunProfile profile) {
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

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          operation: put, load: 500/1000                       |
          operation: put, rate: 5000, value-size: 100KiB       |
          operation: range, rate: 10, key-space: 1000000       | PREFILL
          operation: put, rate: 10, watchers: 101              | WATCHERS
          operation: keep-alive, load: 4/1500                  | LEASES
          operation: expiry, rate: 10, key-space: 51           | LEASES
          """)
  void aStatedLoadCoversOnlyItsRequestsConnectionsAndDataRate(
      String test, Excess.@Nullable Kind uncovered) {
    List<Excess> all = HeavyLoad.inTurn(plan(test), List.of());

    assertThat(all).isNotEmpty();
    assertThat(Excess.beyondStatedLoad(all))
        .extracting(Excess::kind)
        .containsExactlyElementsOf(Stream.ofNullable(uncovered).toList());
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
    assertThat(observed(TestProfiles.of(text)))
        .extracting(Excess::text)
        .containsExactly("150 requests/s");
  }
}
