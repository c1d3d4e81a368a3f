package org.etcdbench.report.trend;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OutliersTest {

  /** Finds the outliers in a series near 0 whose points at {@code far} are raised by 1. */
  private static List<Integer> outlier(int length, int... far) {
    double[] series =
        IntStream.range(0, length).mapToDouble(i -> 0.01 * ((7 * i) % 5 - 2)).toArray();
    Arrays.stream(far).forEach(place -> series[place] += 1);
    boolean[] outlier = Outliers.in(series);
    return IntStream.range(0, length).filter(i -> outlier[i]).boxed().toList();
  }

  @Test
  void oneOrTwoDeviatingPointsAreOutliers() {
    assertThat(outlier(20)).isEmpty();
    assertThat(outlier(20, 9)).containsExactly(9);
    assertThat(outlier(20, 9, 10)).containsExactly(9, 10);
    assertThat(outlier(20, 9, 11)).containsExactly(9, 11);
    assertThat(outlier(20, 4, 12)).containsExactly(4, 12);
    assertThat(outlier(20, 0)).containsExactly(0);
    assertThat(outlier(20, 18)).containsExactly(18);
  }

  @Test
  void threeDeviatingPointsFormALevel() {
    assertThat(outlier(20, 9, 10, 11)).isEmpty();
    assertThat(outlier(20, 12, 13, 14, 15, 16, 17, 18, 19)).isEmpty();
  }

  @Test
  void pointsAtEitherEndMayBelongToALevel() {
    assertThat(outlier(20, 19)).isEmpty();
    assertThat(outlier(20, 18, 19)).isEmpty();
    assertThat(outlier(20, 0, 1)).isEmpty();
  }

  @Test
  void frequentDeviationsCountAsNoise() {
    assertThat(outlier(20, 3, 8, 13, 17)).hasSize(4);
    assertThat(outlier(20, 2, 5, 8, 11, 14)).isEmpty();
  }

  @Test
  void aShortSeriesHasNoOutliers() {
    assertThat(outlier(5, 2)).isEmpty();
    assertThat(outlier(0)).isEmpty();
  }
}
