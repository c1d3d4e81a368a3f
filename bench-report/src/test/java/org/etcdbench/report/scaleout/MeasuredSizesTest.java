package org.etcdbench.report.scaleout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Load;
import org.etcdbench.report.write.TerminalWriter;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Predictions from a result that has three fast members, and then four slow ones too. */
class MeasuredSizesTest {
  private static final Load ONE = new ClosedLoad(1, 1);

  private static BenchResult result(double threeMs) {
    return new WriteSamples()
        .row(ONE, threeMs, 3, 3, 3)
        .row(ONE, 29, 3, 3, 3, 28, 28, 28, 28)
        .slowedOnPurpose()
        .build();
  }

  private static boolean isMeasured(Forecast forecast) {
    return !forecast.tests().get(0).sizes().get(0).sameCluster().isEmpty();
  }

  private static String text(Forecast forecast) throws IOException {
    StringBuilder text = new StringBuilder();
    new TerminalWriter(400, false)
        .writeSummary(ForecastView.of(new SavedForecast(forecast, List.of())), text);
    return text.toString();
  }

  @ParameterizedTest
  @CsvSource({"3.7, 3.7, false", "12, 12, true"})
  void theAnswerBeginsWithTheMeasurementAndNamesAMiss(
      double threeMs, String shownMs, boolean missed) throws IOException {
    String text =
        text(Forecaster.predict(result(threeMs), MembershipPlan.of(List.of(3), NewMembers.EQUAL)));

    assertThat(text).containsSubsequence("PREDICTED", "took " + shownMs + " ms", "would take");
    assertThat(text.contains("missed")).isEqualTo(missed);
  }

  @ParameterizedTest
  @CsvSource({"m4 m5 m6 m7, true", "m2 m3 m4 m5, false"})
  @QuickSystemTest
  void aRemovalWasMeasuredOnlyIfTheSameKindOfMembersRemain(String names, boolean measured) {
    MembershipPlan plan =
        new MembershipPlan(
            List.of(),
            NewMembers.EQUAL,
            List.of(names.split(" ", -1)),
            List.of(),
            Optional.empty(),
            OptionalDouble.empty());

    assertThat(isMeasured(Forecaster.predict(result(3.7), plan))).isEqualTo(measured);
  }

  @Test
  void aMeasurementWithOtherDisksIsNoMissOfTheModel() throws IOException {
    Forecast forecast =
        Forecaster.predict(result(3.7), MembershipPlan.of(List.of(7), NewMembers.EQUAL));

    assertThat(isMeasured(forecast)).isFalse();
    assertThat(text(forecast)).doesNotContain("missed").contains("other disks");
  }
}
