package org.etcdbench.core.result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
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

  @Test
  void estimatesReadsFromTheSlopeBetweenRuns() {
    List<MemberCosts> runs =
        MemberCosts.withSlopes(
            List.of(run(300, 0, 2000, 2000), run(100, 0, 0, 0), run(400, 0, 3000, 3000)));

    assertThat(runs.get(2).memoryAt(MEMORY, 1500)).isCloseTo(250, within(1e-9));
    assertThat(runs.get(0).memoryAt(MEMORY, 5500)).isNaN();
  }

  @Test
  void memoryThatFallsWithTheRevisionCountsAsConstant() {
    List<MemberCosts> runs =
        MemberCosts.withSlopes(List.of(run(300, 0, 1000, 1000), run(290, 0, 2000, 2000)));

    assertThat(runs.get(1).memoryAt(MEMORY, 1200)).isEqualTo(290);
  }
}
