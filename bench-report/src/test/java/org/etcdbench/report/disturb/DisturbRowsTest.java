package org.etcdbench.report.disturb;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.RequestImpact;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.report.summary.DisturbedEvent;
import org.junit.jupiter.api.Test;

class DisturbRowsTest {
  private static RequestImpact paused(long requests, double gapMs) {
    return new RequestImpact(
        Operation.PUT,
        gapMs,
        Map.of(),
        0,
        0,
        Map.of(),
        requests,
        gapMs,
        null,
        null,
        null,
        null,
        null,
        null,
        10.0,
        true,
        null,
        null);
  }

  private static List<String> row(RequestImpact impact) {
    DisturbStep step =
        ResultParts.step("seen", "a change", 5, 0)
            .with(DisturbStep::impacts, List.of(impact))
            .build();
    return new DisturbRows(1).lines(new DisturbedEvent(List.of(step))).get(0);
  }

  @Test
  void anEventWithoutRequestsHasNoFigures() {
    assertThat(row(paused(0, 0))).endsWith("not measured", "", "", "");
    assertThat(DisturbCells.cells(paused(0, 0), false))
        .contains("not measured")
        .doesNotContain("0.00 ms");
  }

  @Test
  void aPauseMakesTheUnavailabilityALowerBound() {
    assertThat(row(paused(25, 500))).contains(">= 500 ms", "unknown");
    assertThat(DisturbCells.cells(paused(25, 500), false)).contains(">= 500 ms", "unknown");
  }
}
