package org.etcdbench.report.stats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.apache.commons.math3.distribution.TDistribution;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;

class PredictionsTest {
  private static final double ALPHA = 0.05;

  private final Random random = new Random(4711);

  /** The t prediction statistic: (x − mean) ÷ (s √(1 + 1/n)), with n − 1 degrees of freedom. */
  @Test
  void testsTheNextResultAgainstTheSpreadOfEarlierOnes() {
    List<List<Double>> nights = singles(100, 104, 96, 102, 98, 101);
    Prediction prediction = Prediction.of(nights, List.of(115.0), measured(nights));

    double[] logs = nights.stream().mapToDouble(night -> Math.log(night.get(0))).toArray();
    Sample sample = Sample.of(logs);
    double t = (Math.log(115) - sample.mean()) / (sample.standardDeviation() * Math.sqrt(7.0 / 6));
    assertThat(prediction.p())
        .isCloseTo(2 * new TDistribution(null, 5).cumulativeProbability(-t), within(1e-12));
    assertThat(prediction.estimate().ratio())
        .isCloseTo(115 / Math.exp(sample.mean()), within(1e-12));
    assertThat(prediction.estimate().superiority()).isEqualTo(1);
  }

  /** Five results that agree to 0.1 % although their runs differ by 10 % do so by chance. */
  @Test
  void resultsDifferByNoLessThanTheirRunsExplain() {
    List<List<Double>> nights = new ArrayList<>();
    for (double level : new double[] {100, 100.1, 99.9, 100.05, 99.95}) {
      nights.add(List.of(level * 0.9, level * 0.95, level, level / 0.95, level / 0.9));
    }
    List<Double> now = nights.get(0).stream().map(run -> run * 1.05).toList();

    assertThat(Prediction.of(nights, now, measured(nights)).p()).isGreaterThan(0.2);
  }

  @Test
  void aResultOfFewerRunsMayBeFartherOff() {
    List<List<Double>> nights = Collections.nCopies(6, List.of(96.0, 98.0, 100.0, 102.0, 104.0));

    assertThat(Prediction.of(nights, List.of(106.0), measured(nights)).error())
        .isGreaterThan(
            1.5 * Prediction.of(nights, Collections.nCopies(5, 106.0), measured(nights)).error());
  }

  @Test
  void aGivenSpreadIsEnoughForTwoResults() {
    StartSpread given = new StartSpread.Given(0.06);
    Prediction prediction = Prediction.of(singles(100), List.of(100 * Math.exp(0.12)), given);

    // 0.12 / (0.06 √2) = 1.414 standard errors
    assertThat(prediction.p()).isCloseTo(0.1573, within(1e-4));
    assertThat(prediction.estimate().interval95()).isPresent();
  }

  @Test
  void withoutASpreadThereIsARatioAndNothingElse() {
    StartSpread unknown = new StartSpread.Unknown(3);
    Prediction prediction = Prediction.of(singles(100), List.of(300.0), unknown);
    Predictions alone = new Predictions(List.of(prediction), ALPHA);

    assertThat(prediction.estimate().ratio()).isCloseTo(3, within(1e-12));
    assertThat(prediction.estimate().interval95()).isEmpty();
    assertThat(alone.adjustedP(0)).isEqualTo(1);
    assertThat(alone.visible(0)).isEmpty();
    assertThat(new StartSpread.Unknown(3).missing()).isEqualTo(2);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new StartSpread.Measured("x", List.of(1.0, 2.0, 3.0, 4.0)))
        .withMessage("there must be at least 5 results, got: 4");
  }

  @Test
  void figuresThatMoveTogetherCountAsOne() {
    List<List<Double>> nights = singles(100, 104, 96, 102, 98, 101);
    Prediction one = Prediction.of(nights, List.of(115.0), measured(nights));
    Predictions many = new Predictions(Collections.nCopies(28, one), ALPHA);

    assertThat(IntStream.range(0, 28).mapToDouble(many::adjustedP).distinct()).hasSize(1);
    assertThat(many.adjustedP(0)).isCloseTo(one.p(), within(0.005));
  }

  /** The family-wise false alarm rate must be close to 5%, and not above it. */
  @Test
  @QuickSystemTest
  void keepsTheNominalFalseAlarmRate() {
    int nights = 400;
    long found = IntStream.range(0, nights).filter(night -> findsAny(6)).count();

    assertThat(found / (double) nights).isBetween(0.02, 0.08);
  }

  /** Simulates metrics that share half of their variance. */
  private boolean findsAny(int figures) {
    double[] shared = DoubleStream.generate(random::nextGaussian).limit(9).toArray();
    List<Prediction> predictions = new ArrayList<>();
    for (int figure = 0; figure < figures; figure++) {
      double[] scores =
          DoubleStream.of(shared)
              .map(common -> 100 * Math.exp(0.03 * (common + random.nextGaussian())))
              .toArray();
      List<List<Double>> before = singles(scores).subList(0, 8);
      predictions.add(Prediction.of(before, List.of(scores[8]), measured(before)));
    }
    Predictions together = new Predictions(predictions, ALPHA);
    return IntStream.range(0, figures).anyMatch(i -> together.adjustedP(i) <= ALPHA);
  }

  private static List<List<Double>> singles(double... scores) {
    return DoubleStream.of(scores).mapToObj(score -> List.of(score)).toList();
  }

  private static StartSpread measured(List<List<Double>> nights) {
    return new StartSpread.Measured("nights", nights.stream().map(Prediction::level).toList());
  }
}
