package org.etcdbench.report.metric;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.scenario.Scenario;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JackknifeTest {
  private static final Scenario PUT = ResultSamples.put(3);

  /** The runs differ in their length, and in their number of successes. */
  private static ScenarioResult unequalRuns(int count) {
    ResultSamples samples = new ResultSamples();
    Random random = new Random(count);
    List<RunResult> runs =
        IntStream.rangeClosed(1, count)
            .mapToObj(run -> samples.run(PUT, run, 1 + random.nextInt(9), random.nextInt(400)))
            .toList();
    return ResultParts.row(PUT, runs, new Verdict(List.of()));
  }

  private static void requireTheDefinition(Metric metric, ScenarioResult row) {
    double valueOfAll = metric.of(Measured.of(row));

    assertThat(valueOfAll).as(metric.name()).isPositive();
    assertThat(Jackknife.pseudoValues(metric, row))
        .as(metric.name())
        .containsExactly(Jackknife.byCombining(metric, row), within(1e-9 * valueOfAll));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 20})
  void ratesAndMeansEqualThoseOfTheRemainingRuns(int runs) {
    ScenarioResult row = unequalRuns(runs);

    List.of(Metrics.QPS, Metrics.LATENCY_MEAN, Metrics.SERVICE_MEAN)
        .forEach(metric -> requireTheDefinition(metric, row));
  }

  @Test
  void costsEqualThoseOfTheRemainingRuns() {
    ScenarioResult writes = CostSamples.USUAL.result(1).scenarios().get(0);

    List.of(Metrics.CPU, Metrics.BYTES_WAL, Metrics.MEMORY_RESIDENT)
        .forEach(metric -> requireTheDefinition(metric, writes));
  }

  @Test
  void visitsEachRunTwice() {
    AtomicInteger visited = new AtomicInteger();
    WeightedMean counting =
        new WeightedMean(
            measured -> visited.addAndGet((int) (measured.okCount() / 1500)), any -> 1);
    Metric metric =
        new Metric(
            "rate",
            Metric.Unit.OPS_PER_SEC,
            Metric.Better.HIGHER,
            0,
            counting,
            "rate",
            Metric.Aggregation.MEAN,
            null);
    ScenarioResult row = new ResultSamples().row(PUT, 40, 2).build().scenarios().get(0);

    Jackknife.pseudoValues(metric, row);

    assertThat(visited).hasValue(2 * 40);
  }
}
