package org.etcdbench.core.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.HashSet;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ZipfTest {
  private static final int DRAWS = 200_000;

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 10, 10_000})
  void rankFrequenciesFollowZipfsLaw(int count) {
    Zipf zipf = new Zipf(count);
    double all = IntStream.rangeClosed(1, count).mapToDouble(rank -> Math.pow(rank, -0.99)).sum();
    int[] times = new int[count + 1];
    for (int i = 0; i < DRAWS; i++) {
      times[(int) zipf.rank(5, i)]++;
    }

    for (int rank = 1; rank <= Math.min(count, 20); rank++) {
      double expected = DRAWS * Math.pow(rank, -0.99) / all;
      assertThat((double) times[rank]).isCloseTo(expected, within(5 * Math.sqrt(expected)));
    }
  }

  @Test
  void scattersPopularNumbersAndDrawsTheSameAgain() {
    Zipf zipf = new Zipf(1_000_000);
    Set<Long> numbers = new HashSet<>();
    for (int i = 0; i < 1000; i++) {
      long number = zipf.at(7, i);
      assertThat(number).isBetween(0L, 999_999L).isEqualTo(zipf.at(7, i));
      numbers.add(number);
    }

    assertThat(numbers).hasSizeBetween(300, 800);
    assertThat(numbers.stream().filter(number -> number < 500_000).count())
        .isBetween(numbers.size() / 3L, 2L * numbers.size() / 3);
  }

  @Test
  void knowsTheLargestKeySpace() {
    assertThat(new Zipf(Long.MAX_VALUE).at(1, 1)).isNotNegative();
  }
}
