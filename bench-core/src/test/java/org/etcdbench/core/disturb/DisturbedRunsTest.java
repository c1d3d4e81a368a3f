package org.etcdbench.core.disturb;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.etcdbench.core.result.DisturbResult;
import org.etcdbench.core.result.WriteAudit;
import org.junit.jupiter.api.Test;

class DisturbedRunsTest {

  private static final DisturbResult UNAUDITED = new DisturbResult(List.of(), null, null, null);

  private static DisturbResult audited(Map<String, Long> lost, String... asked) {
    return new DisturbResult(
        List.of(), new WriteAudit(100, 2, 1, lost, 0, List.of(), List.of(asked), null), null, null);
  }

  @Test
  void addsUpTheAuditsOfAllRuns() {
    DisturbResult all =
        DisturbedRuns.merge(
            List.of(audited(Map.of("m2", 3L), "m1", "m2"), audited(Map.of("m2", 4L), "m2", "m3")));

    assertThat(all.audited())
        .hasValue(
            new WriteAudit(
                200, 4, 2, Map.of("m2", 7L), 0, List.of(), List.of("m1", "m2", "m3"), List.of()));
  }

  @Test
  void aRunWithoutAnAuditLeavesACleanTotalUnknownButHidesNoLoss() {
    assertThat(DisturbedRuns.merge(List.of(audited(Map.of(), "m1"), UNAUDITED)).audited())
        .isEmpty();
    assertThat(DisturbedRuns.merge(List.of(audited(Map.of("m1", 1L), "m1"), UNAUDITED)).audited())
        .isPresent();
  }

  @Test
  void aMemberThatOneRunSkippedStaysSkippedInTheTotal() {
    List<DisturbResult> runs =
        Stream.of(audited(Map.of(), "m1", "m2"), audited(Map.of(), "m1", "m2", "m3"))
            .map(
                run ->
                    new DisturbResult(
                        List.of(),
                        run.audited().orElseThrow().among(List.of("m1", "m2", "m3")),
                        null,
                        null))
            .toList();

    assertThat(DisturbedRuns.merge(runs).audited().orElseThrow().notChecked())
        .containsExactly("m3");
  }
}
