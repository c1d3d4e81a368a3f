package org.etcdbench.report.summary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Cause;
import org.etcdbench.core.result.Indicator;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.report.compare.ComparedKey;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.InvocationSpread;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.testing.RecordBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares two results of managed members, whose runs agree to a few percent. */
class SeparateInvocationsTest {
  private static final Scenario TEST = ResultSamples.put(3);
  private static final double BASE_MS = 2;

  /** Each letter starts a run of the first or the second result. */
  private static List<BenchResult> measured(String order, double secondMs, double othersBusyPct) {
    ResultSamples clock = new ResultSamples();
    List<RunResult> first = new ArrayList<>();
    List<RunResult> second = new ArrayList<>();
    order
        .chars()
        .forEach(
            side -> {
              List<RunResult> runs = side == 'a' ? first : second;
              runs.add(clock.run(TEST, runs.size() + 1, side == 'a' ? BASE_MS : secondMs, 0));
            });
    return List.of(result("a", first, 0), result("b", second, othersBusyPct));
  }

  private static BenchResult result(String id, List<RunResult> runs, double othersBusyPct) {
    BenchResult like = new ResultSamples().build();
    Cause cause =
        ResultParts.cause(
            Cause.Kind.NONE,
            List.of(),
            "none",
            "",
            Map.of(Indicator.OTHERS_BUSY_PCT, othersBusyPct));
    return RecordBuilder.copyOf(like)
        .with(BenchResult::id, id)
        .with(
            BenchResult::scenarios,
            List.of(new ScenarioResult(TEST, runs, new Verdict(List.of()), cause, null, null)))
        .build();
  }

  private static Comparison compared(List<BenchResult> results) {
    return Comparison.by(new ComparedKey.OfResult(), results);
  }

  @ParameterizedTest
  @CsvSource({
    "aaaaabbbbb, 2.4, 0, UNCLEAR",
    "abbaabbaab, 2.4, 0, WORSE",
    "abbaabbaa, 2.4, 0, WORSE",
    "aaaaabbbbb, 3.1, 5, WORSE",
    "aaaaabbbbb, 3.1, 35, UNCLEAR",
    "aaaaabbbbb, 8, 35, WORSE"
  })
  void onlyResultsThatDidNotAlternateAllowForTheMachine(
      String order, double secondMs, double othersBusyPct, Change.Kind decision) {
    List<BenchResult> results = measured(order, secondMs, othersBusyPct);

    Summary summary = Summary.of(compared(results), results);

    assertThat(summary.headline().changes().get(0).decision()).isEqualTo(decision);
    assertThat(summary.tests().get(0).of("b").orElseThrow().throughput().kind())
        .isEqualTo(decision);
  }

  @Test
  void anUndecidedLossLeadsWithItsEstimateAndBound() {
    List<BenchResult> results = measured("aaaaabbbbb", 2.5, 0);

    Headline headline = Summary.of(compared(results), results).headline();

    Change change = headline.changes().get(0).change();
    assertThat(change.low()).isCloseTo(0.8 / Math.exp(1.96 * Math.sqrt(2) * 0.1), within(0.02));
    assertThat(headline.conclusion())
        .containsSubsequence(ChangeText.percent(change.ratio()), ChangeText.percent(change.low()));
  }

  @ParameterizedTest
  @CsvSource({"2.4, 0.02, WORSE", "3.1, 0.3, UNCLEAR", "2, 0.001, SAME"})
  void aGivenSpreadReplacesTheAssumedOne(double secondMs, double spread, Change.Kind decision) {
    List<BenchResult> results = measured("aaaaabbbbb", secondMs, 0);
    Comparison comparison =
        InvocationSpread.given(compared(results), OptionalDouble.of(spread), Map.of());

    assertThat(Summary.of(comparison, results).headline().changes().get(0).decision())
        .isEqualTo(decision);
  }

  @Test
  void memoryGetsNoAllowanceForTheSpeedOfTheMachine() {
    List<Comparison.Row> rows = compared(measured("aabb", 2, 35)).groups().get(0).rows();

    assertThat(InvocationSpread.logError(rows.get(0), rows.get(1), Metrics.MEMORY_RESIDENT))
        .isZero();
    assertThat(InvocationSpread.logError(rows.get(0), rows.get(1), Metrics.CPU)).isPositive();
  }
}
