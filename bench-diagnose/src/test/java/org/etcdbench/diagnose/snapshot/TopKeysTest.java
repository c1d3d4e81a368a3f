package org.etcdbench.diagnose.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class TopKeysTest {
  @Test
  void findsTheTenHighestCountsInAnyOrder() {
    TopKeys top = new TopKeys();
    long[] counts = new long[100];
    new SplittableRandom(1)
        .ints(5000, 0, counts.length)
        .forEach(key -> top.offer(new byte[] {(byte) key}, ++counts[key]));

    List<Long> highest =
        LongStream.of(counts).boxed().sorted(Comparator.reverseOrder()).limit(10).toList();
    assertThat(top.<Long>map((key, count) -> count)).isEqualTo(highest);
    assertThat(top.<Long>map((key, count) -> counts[key[0]])).isEqualTo(highest);
  }
}
