package org.etcdbench.report.gate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.etcdbench.report.compare.Difference;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.stats.RatioEstimate;
import org.etcdbench.report.stats.RunScores;
import org.junit.jupiter.api.Test;

class SensitivityTest {

  @Test
  void theDetectableSlowdownIsThatOfTheBestMetricOfSpeedInEachTest() {
    String sentence =
        detectable(
            figure("put", Metrics.QPS, 0.28),
            figure("put", Metrics.LATENCY_P99, 1.76),
            figure("put", Metrics.CPU, 0.2),
            figure("put", Metrics.MEMORY_RESIDENT, 0.039),
            figure("range", Metrics.QPS, 0.87),
            figure("range", Metrics.LATENCY_P99, 0.6),
            figure("watch", Metrics.MEMORY_RESIDENT, 0.039));

    assertThat(sentence).contains("slowdown", "28% to 60%");
  }

  @Test
  void memoryAloneIsNotCalledASlowdownAndMustExceedItsTolerance() {
    assertThat(detectable(figure("put", Metrics.MEMORY_RESIDENT, 0.039)))
        .contains("increase", "6.1%");
  }

  private static String detectable(GatedFigure... figures) {
    GateRules rules = new GateRules(GateRules.DEFAULT_METRICS, Tolerances.parse(List.of()), 0.001);
    return GateSentences.detectable(
        new GateReport(
            "old",
            "new",
            "quick",
            rules,
            List.of(figures),
            List.of(),
            null,
            List.of(),
            List.of("old"),
            List.of(),
            List.of(),
            LossStatus.NONE));
  }

  private static GatedFigure figure(String test, Metric metric, double visible) {
    RatioEstimate same =
        new RatioEstimate(RatioEstimate.Design.RESULTS, 10, 1, 1, null, 1, 0.5, null);
    Candidate candidate =
        new Candidate(
            new GatedRow(test, test, false, List.of(), List.of(), false, false),
            new Difference(metric, 1, 1, same, ""),
            same,
            new RunScores("nights", List.of(1.0), List.of(1.0)),
            Double.NaN,
            0.05);
    return new GatedFigure(candidate, 1, GateVerdict.INCONCLUSIVE, "", null, visible, null);
  }
}
