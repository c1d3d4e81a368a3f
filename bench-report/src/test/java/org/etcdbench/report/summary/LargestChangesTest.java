package org.etcdbench.report.summary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.report.compare.ComparedKey;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.metric.CostSamples;
import org.etcdbench.testing.RecordBuilder;
import org.junit.jupiter.api.Test;

class LargestChangesTest {
  private static final Scenario ONE_CLIENT = ResultSamples.put(3);
  private static final Scenario MANY_CLIENTS =
      ONE_CLIENT.with(new ClosedLoad(100, 100), ONE_CLIENT.warmup(), ONE_CLIENT.measurement());

  private static List<Headline.Line> lines(BenchResult before, BenchResult after) {
    BenchResult renamed = RecordBuilder.copyOf(after).with(BenchResult::id, "after").build();
    List<BenchResult> pair = List.of(before, renamed);
    return Summary.of(Comparison.by(new ComparedKey.OfResult(), pair), pair).headline().lines();
  }

  private static BenchResult writes(double oneClientMs, double manyClientsMs) {
    return new ResultSamples()
        .row(ONE_CLIENT, 5, oneClientMs)
        .row(MANY_CLIENTS, 5, manyClientsMs)
        .build();
  }

  @Test
  void addsALargerChangeInATestThatIsNoKeyFigure() {
    List<Headline.Line> lines = lines(writes(1, 10), writes(4, 12));

    assertThat(lines).hasSize(2);
    assertThat(lines.get(1).change().ratio()).isCloseTo(0.25, within(0.01));
    assertThat(lines.get(1).text()).contains("1 client");
  }

  @Test
  void addsNothingIfAKeyFigureChangedMost() {
    assertThat(lines(writes(1, 10), writes(2, 40))).hasSize(1);
  }

  @Test
  void addsThrottledWritesThatTheKeyFiguresOmit() {
    assertThat(lines(throttled(0.5), throttled(2)))
        .last()
        .satisfies(line -> assertThat(line.change().ratio()).isCloseTo(0.25, within(0.01)))
        .satisfies(line -> assertThat(line.text()).endsWith(Mark.THROTTLED.symbol()));
  }

  private static BenchResult throttled(double writeMs) {
    Finding quota = new Finding(Finding.Code.THROTTLED_LATENCY, "each member had a quota");
    return new ResultSamples()
        .row(ONE_CLIENT, 3, writeMs, quota)
        .row(CostSamples.READS, 3, 4.8)
        .build();
  }

  @Test
  void addsTheLargestChangesInCpuTimeAndMemory() {
    List<Headline.Line> lines =
        lines(CostSamples.USUAL.result(1), new CostSamples(0.8, 2, 1, 1).result(2));

    assertThat(lines.subList(2, lines.size()))
        .extracting(line -> line.change().kind(), line -> Math.round(10 * line.change().ratio()))
        .containsExactly(tuple(Change.Kind.BETTER, 8L), tuple(Change.Kind.WORSE, 20L));
  }

  @Test
  void addsNoCostThatChangedByLessThanFivePercent() {
    assertThat(lines(CostSamples.USUAL.result(1), new CostSamples(1.03, 1.03, 1, 1).result(2)))
        .hasSize(2);
  }
}
