package org.etcdbench.core.workload;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.nio.charset.StandardCharsets;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.Scenarios;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DistinctKeysTest {
  @ParameterizedTest
  @CsvSource({"1, 4, 4", "2, 4, 12", "3, 4, 24", "4, 4, 24"})
  void everyOrderedSelectionIsEquallyLikely(int count, int keySpace, int selections) {
    Keys keys = new Keys("", Scenarios.data(1, 0, keySpace, KeyOrder.UNIFORM, 7));
    Multiset<String> drawn = HashMultiset.create();
    byte[] buffer = new byte[count];

    for (int request = 0; request < 1000 * selections; request++) {
      keys.writeDistinct(request, buffer);
      drawn.add(new String(buffer, StandardCharsets.US_ASCII));
    }

    assertThat(drawn.elementSet())
        .hasSize(selections)
        .allMatch(one -> one.chars().distinct().count() == count);
    // four standard deviations
    assertThat(drawn.entrySet()).allSatisfy(one -> assertThat(one.getCount()).isBetween(875, 1125));
  }
}
