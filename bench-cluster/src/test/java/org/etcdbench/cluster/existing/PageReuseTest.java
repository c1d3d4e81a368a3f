package org.etcdbench.cluster.existing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.etcdbench.cluster.GrowthAdvice;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.ResultParts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PageReuseTest {
  private static ClusterSnapshot cluster(long fileBytes, long inUseBytes) {
    return ClusterSnapshot.of(
        List.of(
            ResultParts.member("m1", "", "id-m1")
                .with(MemberStatus::dbSizeBytes, fileBytes)
                .with(MemberStatus::dbSizeInUseBytes, inUseBytes)
                .build()
                .withQuota(1000)));
  }

  private static List<String> refusals(ClusterSnapshot cluster, long growthBytes, PageReuse reuse) {
    return new SpaceRefusals(cluster, GrowthAdvice.GENERAL, reuse).of(growthBytes);
  }

  @ParameterizedTest
  @CsvSource({
    "820,  20, 400, true",
    "820,  20, 401, false",
    "790,  10, 390, true",
    "790,  10, 391, false",
    "950,  20,   1, true",
    "951,  20,   1, false",
    "940, 790,  10, true",
    "940, 790,  11, false",
    "940, 801,   0, false",
    "820,   0,   1, false"
  })
  void acceptsARunThatFitsIntoHalfOfTheFreePagesOfADatabaseThatIsNotFull(
      long fileBytes, long inUseBytes, long writeBytes, boolean accepted) {
    ClusterSnapshot cluster = cluster(fileBytes, inUseBytes);
    PageReuse reuse = PageReuse.of(cluster, writeBytes, OptionalLong.of(writeBytes));

    assertThat(refusals(cluster, writeBytes, reuse)).hasSize(accepted ? 0 : 1);
  }

  @Test
  void refusesARunWithoutABound() {
    ClusterSnapshot cluster = cluster(820, 20);

    assertThat(refusals(cluster, 0, PageReuse.of(cluster, 0, OptionalLong.empty()))).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"820, 820", "790, 800"})
  void limitsAFileToItsSizeOrTheUsualLimit(long fileBytes, long limitBytes) {
    assertThat(PageReuse.of(cluster(fileBytes, 20), 100, OptionalLong.of(100)).fileLimits())
        .isEqualTo(Map.of("m1", limitBytes));
  }

  @Test
  void setsNoLimitForAFileWithRoomToGrow() {
    assertThat(PageReuse.of(cluster(700, 20), 100, OptionalLong.of(100)).fileLimits()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"820, 400, true", "821, 400, false", "820, 810, false"})
  void acceptsTheNextRunUnlessTheFileGrewOrFilledUp(
      long fileBytes, long inUseBytes, boolean accepted) {
    PageReuse reuse = PageReuse.of(cluster(820, 20), 400, OptionalLong.of(400));

    assertThat(refusals(cluster(fileBytes, inUseBytes), 0, reuse)).hasSize(accepted ? 0 : 1);
  }
}
