package org.etcdbench.core.util;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SplitMix64Test {

  @Test
  void matchesTheJdkSplitMix64() {
    SplittableRandom library = new SplittableRandom(-42);

    for (int i = 0; i < 1000; i++) {
      assertThat(SplitMix64.at(-42, i)).isEqualTo(library.nextLong());
    }
  }
}
