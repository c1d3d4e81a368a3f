package org.etcdbench.diagnose.capture;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ValueSizesTest {
  @Test
  void reportsPercentilesAndMaximum() {
    List<Integer> sizes = IntStream.rangeClosed(1, 100).map(i -> 101 - i).boxed().toList();

    assertThat(ValueSizes.of(sizes)).isEqualTo(new ValueSizes(100, 50.5, 50, 90, 100));
    assertThat(ValueSizes.of(List.of(7))).isEqualTo(new ValueSizes(1, 7, 7, 7, 7));
  }
}
