package org.etcdbench.report.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.MetricReading;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.export.JsonFormat;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.view.detail.Pair;
import org.etcdbench.report.view.detail.RowGroup;
import org.etcdbench.testing.RecordBuilder;
import org.junit.jupiter.api.Test;

class ComparedCostsTest {
  private static final BenchResult WITHOUT_COSTS = ResultSamples.twoSizes();

  /** Each member needs 0.1 s of CPU time for the 1,500 writes of a run. */
  private static BenchResult withCpuTime() {
    ResultSamples samples = new ResultSamples();
    for (ScenarioResult row : WITHOUT_COSTS.scenarios()) {
      double seconds = 0.1 * row.scenario().members();
      samples.row(row.scenario(), row.runs().stream().map(run -> with(run, seconds)).toList());
    }
    return samples.build();
  }

  private static RunResult with(RunResult run, double cpuSeconds) {
    Map<String, MetricReading> metrics =
        Map.of(MemberMetrics.CPU_RAN, new MetricReading.Counter(cpuSeconds));
    Instant from = run.startedAt();
    MemberMetrics member =
        new MemberMetrics("m1", "", from, from.plusSeconds(1), 2, 0, null, false, metrics);
    return RecordBuilder.copyOf(run)
        .with(RunResult::startedAt, from)
        .with(RunResult::observed, ResultParts.observations(List.of(member)).build())
        .build();
  }

  private static Pair writes(BenchResult result) {
    return RowGroup.of(Comparison.by(ScenarioKey.MEMBERS, result)).get(0).pairs().get(0);
  }

  @Test
  void costsDoNotChangeTheVerdictsOnThroughputAndLatency() {
    Pair with = writes(withCpuTime());

    assertThat(with.change(Metrics.CPU).text()).isEqualTo("+133%");
    assertThat(with.by(Metrics.QPS).adjustedP())
        .isEqualTo(writes(WITHOUT_COSTS).by(Metrics.QPS).adjustedP());
  }

  @Test
  void jsonHasARatioForEachMeasuredCost() throws IOException {
    JsonNode ratios =
        JsonFormat.rows(Comparison.by(ScenarioKey.MEMBERS, withCpuTime()))
            .get(1)
            .get()
            .get("ratio");

    assertThat(ratios.at("/cpu/low").asDouble()).isCloseTo(7.0 / 3, within(0.01));
    assertThat(ratios.has("memory.resident")).isFalse();
  }

  @Test
  void theFullReportsShowTheCostsOnlyIfThereAreAny() throws IOException {
    for (String format : List.of("text", "md", "html")) {
      assertThat(report(format, withCpuTime())).as(format).contains("200 us", "467 us", "+133%");
      assertThat(report(format, WITHOUT_COSTS)).as(format).doesNotContain("sums over the members");
    }
  }

  private static String report(String format, BenchResult result) throws IOException {
    StringBuilder out = new StringBuilder();
    ReportFormats.byName(format).write(result, out);
    return out.toString();
  }
}
