package org.etcdbench.diagnose.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class CountTableTest {
  @Test
  void agreesWithAMapWhileItGrows() {
    CountTable table = new CountTable();
    Map<Long, Long> counts = new HashMap<>();
    new SplittableRandom(1)
        .longs(100_000, -20_000, 20_000)
        .forEach(
            id -> assertThat(table.add(id, 1, 1 << 30)).isEqualTo(counts.merge(id, 1L, Long::sum)));

    assertThat(table.size()).isEqualTo(counts.size());
    for (long id = -20_000; id < 21_000; id++) {
      assertThat(table.contains(id)).isEqualTo(counts.containsKey(id));
      assertThat(table.bytes(id)).isEqualTo(counts.getOrDefault(id, 0L) << 30);
    }
  }
}
