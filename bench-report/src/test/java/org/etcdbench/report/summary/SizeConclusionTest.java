package org.etcdbench.report.summary;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.stats.Interval;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SizeConclusionTest {
  private static final Scenario WRITES = ResultSamples.put(7);
  private static final Scenario READS = ResultSamples.range(7, Consistency.LINEARIZABLE);
  private static final Pattern AMOUNT = Pattern.compile("[\\d.]+(% \\w+| times)");

  /** The interval extends 0.1 to each side. */
  private static HeadlineChange change(Scenario test, Metric metric, double ratio) {
    Interval interval = new Interval(ratio - 0.1, ratio + 0.1);
    return new HeadlineChange(
        "Test",
        "",
        test,
        metric,
        ratio,
        Optional.of(interval),
        Change.of(metric, ratio, interval, !interval.contains(1)).kind(),
        HeadlineChange.Basis.MEASURED,
        5,
        HeadlineChange.Quantity.REQUESTS_PER_SEC,
        new HeadlineChange.Side("3", 1),
        new HeadlineChange.Side("7", ratio));
  }

  @ParameterizedTest
  @CsvSource({
    "0.84, 1.06, 1.3, 2.3, 16% fewer, 2.3 times",
    "0.84, 0.6, 1, 1.5, 40% fewer, 50% more",
    "0.84, 1, 0.8, 2.3, 16% fewer, 20% fewer",
    "0.95, 1.4, 1, 2.3, 15% fewer, 2.3 times"
  })
  void namesTheCostOfWritesFirstAndALossBeforeAGain(
      double leader, double all, double reads, double otherReads, String first, String second) {
    List<HeadlineChange> changes =
        List.of(
            change(WRITES, Metrics.QPS, leader),
            change(WRITES, Metrics.QPS, all),
            change(READS, Metrics.QPS, reads),
            change(READS, Metrics.QPS, otherReads));

    String sentence =
        new SizeConclusion(
                changes,
                changes.stream().filter(one -> one.metric().equals(Metrics.QPS)).toList(),
                "")
            .sentence()
            .orElseThrow();

    assertThat(AMOUNT.matcher(sentence).results().map(MatchResult::group))
        .containsExactly(first, second);
  }

  @Test
  void anUndecidedChangeStatesTheWorseEndOfItsInterval() {
    assertThat(change(WRITES, Metrics.QPS, 1.03).verdict()).contains(" 7%");
    assertThat(change(WRITES, Metrics.LATENCY_MEAN, 1.03).verdict()).contains(" 13%");
  }

  @Test
  void thereIsNoConclusionIfTheWritesAreInvalid() {
    Verdict invalid = new Verdict(List.of(new Finding(Finding.Code.LEADER_CHANGED, "m2")));
    List<ScenarioResult> rows =
        SizeSamples.of(SizeSamples.QUOTA, 5).scenarios().stream()
            .map(
                row ->
                    row.scenario().writes()
                        ? ResultParts.row(row.scenario(), row.runs(), invalid)
                        : row)
            .toList();

    Headline headline = Summary.of(SizeSamples.of(SizeSamples.QUOTA, rows)).headline();

    assertThat(headline.changes()).isNotEmpty();
    assertThat(headline.conclusion()).isEmpty();
  }

  @Test
  void callsItselfAnEstimateOnlyIfItIsOne() {
    assertThat(Summary.of(SizeSamples.of(SizeSamples.UNAVAILABLE, 5)).headline().conclusion())
        .contains("estimate");
    assertThat(Summary.of(SizeSamples.of(SizeSamples.QUOTA, 5)).headline().conclusion())
        .isNotEmpty()
        .doesNotContain("estimate");
  }
}
