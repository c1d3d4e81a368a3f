package org.etcdbench.report.stats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Random;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

class TrimmedEstimateTest {

  private static final double[] ONES = {1, 1, 1, 1, 1, 1, 1, 1, 1, 1};

  /**
   * The winsorized values are 3, 3, 3, 4, 5, 6, 7, 8, 8, 8, whose squared deviations total 42.5.
   */
  @Test
  void outliersChangeNeitherTheEstimateNorItsError() {
    double[] other = DoubleStream.of(-40, 2, 3, 4, 5, 6, 7, 8, 9, 90).map(Math::exp).toArray();

    LogEstimate estimate = LogEstimate.trimmed(ONES, other).orElseThrow();

    assertThat(estimate.meanLog()).isCloseTo(5.5, within(1e-9));
    assertThat(estimate.standardError()).isCloseTo(Math.sqrt(42.5 / 30), within(1e-9));
    assertThat(estimate.degreesOfFreedom()).isEqualTo(5);
  }

  @Test
  void theIntervalCoversTheTruthInNineteenOfTwentyCases() {
    Random random = new Random(51);
    int covered = 0;
    for (int i = 0; i < 2000; i++) {
      double[] other =
          DoubleStream.generate(() -> Math.exp(0.02 * random.nextGaussian())).limit(10).toArray();
      covered += LogEstimate.trimmed(ONES, other).orElseThrow().pBeyond(1) > 0.05 ? 1 : 0;
    }

    assertThat(covered / 2000.0).isBetween(0.93, 0.97);
  }
}
