package org.etcdbench.core.util;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.google.common.primitives.Doubles;
import com.google.common.primitives.Longs;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MedianTest {
  @ParameterizedTest
  @CsvSource({"7, 7, 7, 7", "5 1 9, 5, 5, 5", "2 1, 1, 1.5, 2", "9 1 3 5, 3, 4, 5"})
  void theKindsDifferOnlyForAnEvenCount(String text, long lower, double mean, long upper) {
    List<Long> values = Splitter.on(' ').splitToStream(text).map(Long::valueOf).toList();

    assertThat(Median.of(Doubles.toArray(values))).isEqualTo(mean);
    assertThat(Median.lower(values)).isEqualTo(lower);
    assertThat(Median.lower(Longs.toArray(values))).isEqualTo(lower);
    assertThat(Median.lower(Doubles.toArray(values))).isEqualTo((double) lower);
    assertThat(Median.upper(values)).isEqualTo(upper);
    assertThat(Median.upper(Longs.toArray(values))).isEqualTo(upper);
    assertThat(Median.upper(Doubles.toArray(values))).isEqualTo((double) upper);
  }

  @Test
  void isNotANumberWithoutValues() {
    assertThat(Median.of(new double[0])).isNaN();
    assertThat(Median.lower(new double[0])).isNaN();
    assertThat(Median.upper(new double[0])).isNaN();
  }

  @Test
  void equalValuesKeepTheirOrder() {
    List<String> values = List.of("long", "b", "a", "");

    assertThat(Median.lower(values, Comparator.comparingInt(String::length))).isEqualTo("b");
    assertThat(Median.upper(values, Comparator.comparingInt(String::length))).isEqualTo("a");
  }

  @Test
  void leavesItsArgumentUnsorted() {
    double[] doubles = {3, 1, 2};
    long[] longs = {3, 1, 2};

    assertThat(Median.of(doubles)).isEqualTo(2);
    assertThat(Median.lower(longs)).isEqualTo(2);
    assertThat(doubles).containsExactly(3, 1, 2);
    assertThat(longs).containsExactly(3, 1, 2);
  }
}
