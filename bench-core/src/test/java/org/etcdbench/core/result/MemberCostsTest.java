package org.etcdbench.core.result;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class MemberCostsTest {
  private static final MemberCost MEMORY = MemberCost.RESIDENT;

  @Test
  void removesTheMemoryOfAdditionalWrites() {
    assertThat(run(300, 100, 1000, 2000).memoryAt(MEMORY, 1500)).isEqualTo(250);
  }

  @Test
  void doesNotAttributeBuffersToTheStoredData() {
    // 100 writes cannot explain more than their share of the peak
    assertThat(run(1000, 500, 900, 1000).memoryAt(MEMORY, 950)).isEqualTo(950);
  }

  @Test
  void comparesReadsOnAboutTheSameData() {
    assertThat(run(300, 0, 1000, 1000).memoryAt(MEMORY, 960)).isEqualTo(300);
  }

  @Test
  void hasNoEstimateFarFromTheMeasuredRevisions() {
    assertThat(run(300, 0, 1000, 1000).memoryAt(MEMORY, 500)).isNaN();
    assertThat(run(300, 100, 1000, 1200).memoryAt(MEMORY, 700)).isNaN();
  }

  private static MemberCosts run(double peakBytes, double growthBytes, double first, double last) {
    Map<String, Double> figures =
        Map.of(
            "memory.resident",
            peakBytes,
            "memory.resident.growth",
            growthBytes,
            "revision.first",
            first,
            "revision.last",
            last);
    return MemberCosts.from(name -> figures.getOrDefault(name, Double.NaN));
  }
}
