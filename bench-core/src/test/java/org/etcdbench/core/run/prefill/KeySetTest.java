package org.etcdbench.core.run.prefill;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.ExistingKeys;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.workload.Keys;
import org.etcdbench.core.workload.Values;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeySetTest {
  private static LongUnaryOperator grownOrder(long count) {
    ExistingKeys all = new ExistingKeys("", null, true);
    Data data = new Data(8, 8, count, KeyOrder.SEQUENTIAL, 1, null, all, null, null);
    return new KeySet(new Keys("", data), new Values(data), data, false).order();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 6, 30, 1000, 65_536})
  void aGrownSetWritesEveryKeyOnce(long count) {
    assertThat(LongStream.range(0, count).map(grownOrder(count)).sorted().toArray())
        .isEqualTo(LongStream.range(0, count).toArray());
  }

  @Test
  void onlyAGrownSetIsScattered() {
    LongUnaryOperator grown = grownOrder(65_536);

    assertThat(Math.abs(grown.applyAsLong(8) - grown.applyAsLong(7))).isGreaterThan(10_000);
    assertThat(KeySet.of("", 8, 8, 65_536).order().applyAsLong(7)).isEqualTo(7);
  }
}
