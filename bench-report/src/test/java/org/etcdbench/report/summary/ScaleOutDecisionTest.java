package org.etcdbench.report.summary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.stream.IntStream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.MachineUse;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.compare.ComparedKey;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.testing.RecordBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares an existing cluster before and after a change. Runs agree to a few percent. */
class ScaleOutDecisionTest {
  private final ResultSamples samples = new ResultSamples();
  private int invocations;
  private double stolenPct;

  private BenchResult measured(int members, int runs, double meanMs) {
    BenchResult like = CommandSamples.existing(CommandSamples.profile("writes"));
    ClusterSnapshot cluster = like.scenarios().get(0).runs().get(0).before();
    Scenario test = ResultSamples.put(members);
    Observations observed =
        ResultParts.observations(List.of())
            .with(Observations::machine, new MachineUse(2, 20, stolenPct, null))
            .with(Observations::membersHere, List.of("m1"))
            .build();
    List<RunResult> all =
        IntStream.rangeClosed(1, runs)
            .mapToObj(number -> samples.run(test, number, meanMs, 0))
            .map(
                run ->
                    RecordBuilder.copyOf(run)
                        .with(RunResult::keyPrefix, "/etcd-bench/test/")
                        .with(RunResult::before, cluster)
                        .with(RunResult::after, cluster)
                        .with(RunResult::observed, observed)
                        .with(RunResult::findings, List.of())
                        .build())
            .toList();
    invocations++;
    return RecordBuilder.copyOf(like)
        .with(BenchResult::id, "r" + invocations)
        .with(BenchResult::startedAt, like.startedAt().plusSeconds(invocations))
        .with(BenchResult::endedAt, like.endedAt().plusSeconds(invocations))
        .with(BenchResult::scenarios, List.of(ResultParts.row(test, all, new Verdict(List.of()))))
        .build();
  }

  private static Summary bySize(BenchResult... results) {
    ComparedKey size = new ComparedKey.OfScenario(ScenarioKey.MEMBERS);
    return Summary.of(Comparison.by(size, List.of(results)), List.of(results));
  }

  @ParameterizedTest
  @CsvSource({"2.4, UNCLEAR", "3.5, WORSE", "1.1, BETTER"})
  void onlyAChangeBeyondTheVariationOfInvocationsIsDecided(double afterMs, Change.Kind decision) {
    Summary summary = bySize(measured(3, 5, 2), measured(7, 5, afterMs));
    Change headline = summary.headline().changes().get(0).change();

    assertThat(summary.standing().badge()).isEqualTo(Standing.Badge.RESULT);
    assertThat(headline.kind()).isEqualTo(decision);
    assertThat(headline.high() / headline.ratio())
        .isCloseTo(Math.exp(1.96 * Math.sqrt(2) * 0.1), within(0.02));
    assertThat(summary.tests().get(0).of("7").orElseThrow().throughput()).isEqualTo(headline);
  }

  @ParameterizedTest
  @CsvSource({"5, 2.2, true", "3, 2.2, true", "5, 4, false"})
  void onlyAnUndecidedChangeNeedsAConclusion(int runs, double afterMs, boolean concluded) {
    List<BenchResult> results = List.of(measured(3, runs, 2), measured(3, 5, afterMs));

    Summary summary = Summary.of(Comparison.by(new ComparedKey.OfResult(), results), results);

    assertThat(summary.headline().conclusion().isEmpty()).isNotEqualTo(concluded);
  }

  @ParameterizedTest
  @CsvSource({"3, 3, false", "3, 5, false", "5, 3, true"})
  void aCommandIsSuggestedOnlyIfTheLaterResultAloneLacksRuns(
      int runsBefore, int runsAfter, boolean suggested) {
    BenchResult before = measured(3, runsBefore, 2);
    BenchResult after = measured(7, runsAfter, 4);

    for (Summary summary : List.of(bySize(before, after), bySize(after, before))) {
      assertThat(summary.standing().badge()).isEqualTo(Standing.Badge.PRELIMINARY);
      assertThat(summary.standing().suggestion() != null).isEqualTo(suggested);
    }
  }

  @Test
  void aChangeThatStealTimeCanExplainIsNeitherClaimedNorDenied() {
    BenchResult quiet = measured(3, 5, 2.2);
    stolenPct = 30;
    List<BenchResult> results = List.of(quiet, measured(3, 5, 9.8));

    Summary summary = Summary.of(Comparison.by(new ComparedKey.OfResult(), results), results);

    assertThat(summary.headline().changes().get(0).decision()).isEqualTo(Change.Kind.UNCLEAR);
    assertThat(summary.headline().conclusion()).containsSubsequence("78%", "98%");
    assertThat(summary.caveats()).anyMatch(caveat -> caveat.contains("30%"));
  }
}
