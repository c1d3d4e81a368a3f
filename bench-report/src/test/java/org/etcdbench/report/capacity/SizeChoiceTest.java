package org.etcdbench.report.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.CapacityResult;
import org.etcdbench.core.result.TrialVerdict;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.summary.CapacitySamples;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SizeChoiceTest {
  private static final double PER_SEC = 2000;

  @ParameterizedTest
  @CsvSource({
    "HOLDS, HOLDS, RESULT, 2",
    "HOLDS, FAILS, RESULT, 1",
    "HOLDS, UNDECIDED, UNDECIDED, 1",
    "UNDECIDED, FAILS, UNDECIDED, 0",
    "FAILS, FAILS, NONE, 0"
  })
  void hasAnAnswerUnlessASizeIsUndecided(
      TrialVerdict three, TrialVerdict seven, CapacityAnswer.Standing standing, int passed) {
    SizeChoice choice =
        SizeChoice.of(CapacitySamples.result(check(3, three), check(7, seven))).orElseThrow();

    assertThat(choice.standing()).isEqualTo(standing);
    assertThat(choice.sizes(TrialVerdict.HOLDS)).hasSize(passed);
    assertThat(choice.sentence().startsWith("3 ")).isEqualTo(passed > 0);
  }

  @Test
  void failsASizeIfAnyOfItsRepeatedChecksFails() {
    BenchResult result =
        CapacitySamples.result(check(3, TrialVerdict.HOLDS), check(3, TrialVerdict.FAILS));

    assertThat(CapacityAnswer.of(result))
        .extracting(CapacityAnswer::standing)
        .containsExactly(CapacityAnswer.Standing.NONE);
  }

  @Test
  void doesNotApplyToOneSizeOrToSearches() {
    assertThat(SizeChoice.of(CapacitySamples.result(check(3, TrialVerdict.HOLDS)))).isEmpty();
    assertThat(
            SizeChoice.of(
                CapacitySamples.result(
                    CapacitySamples.noneHolds(3, 100), CapacitySamples.noneHolds(7, 100))))
        .isEmpty();
  }

  private static CapacityResult check(int members, TrialVerdict verdict) {
    return new CapacityResult(
        CapacitySamples.at(members, PER_SEC),
        1,
        List.of(Slo.parse("put.p99<50ms")),
        PER_SEC,
        verdict == TrialVerdict.HOLDS ? PER_SEC : null,
        verdict == TrialVerdict.FAILS ? PER_SEC : null,
        false,
        CapacityResult.End.COMPLETE,
        "",
        List.of(),
        null);
  }
}
