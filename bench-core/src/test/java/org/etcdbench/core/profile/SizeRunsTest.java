package org.etcdbench.core.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.scenario.Scenario;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SizeRunsTest {
  private static final String PROFILE =
      """
      members: [3, 7]
      runs: 3
      size-runs: { headline: 5, others: 2 }
      scenarios: [{ operation: put, load: ["1/1", "100/100"] }]
      """;

  @ParameterizedTest
  @CsvSource({
    "seed=1, 5, 2",
    "size-runs.headline=8, 8, 2",
    "runs=4, 4, 4",
    "forks=4, 4, 4",
    "members=3, 3, 3",
    "load=1/1, 3, 3"
  })
  void appliesOnlyWhileThroughputTestsCompareSizes(String override, int headline, int others)
      throws ProfileException {
    Plan plan = TestProfiles.plan(PROFILE, override);

    assertThat(plan.repetitions()).isEqualTo(headline);
    assertThat(plan.fullRepetitions()).isEqualTo(others);
  }

  @Test
  void laterRepetitionsHaveOnlyThroughputTests() throws ProfileException {
    Plan plan = TestProfiles.plan(PROFILE);

    assertThat(plan.scenariosOf(2)).hasSize(4);
    assertThat(plan.scenariosOf(3)).hasSize(2).allMatch(Scenario::saturates);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "size-runs.others=6 | size-runs.others must be 1..5, got: 6",
        "size-runs.others=0 | size-runs.others must be 1..5, got: 0",
        "size-runs.headline=1001 | size-runs.headline must be 1..1000, got: 1001",
        "size-runs.headline=many | size-runs.headline"
      })
  void namesACountThatIsOutOfRange(String override, String message) {
    assertThatThrownBy(() -> TestProfiles.plan(PROFILE, override))
        .isInstanceOf(ProfileException.class)
        .hasMessageContaining(message);
  }
}
