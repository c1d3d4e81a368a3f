package org.etcdbench.core.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.GeneratorPauses;
import org.etcdbench.core.result.GeneratorPauses.Collector;
import org.etcdbench.core.result.GeneratorPauses.Hiccups;
import org.etcdbench.core.result.MachineUse;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.testing.RecordBuilder;
import org.junit.jupiter.api.Test;

class PauseChecksTest {
  private static final long MS = 1_000_000;
  private static final long TEN_SECONDS_NS = 10_000 * MS;
  private static final int LOOKS = 1000;

  /** A mean latency that keeps p99 below {@link #LONG_NS}. */
  private static final double MEAN_MS = 2;

  private static final long LONG_NS = 50 * MS;

  private final Scenario put = ResultSamples.put(3);
  private double busyPct = 98;

  /** Returns pauses with the given number of late samples out of {@link #LOOKS}. */
  private static GeneratorPauses hiccups(int late, long longestNs) {
    return new GeneratorPauses(
        TEN_SECONDS_NS, List.of(), new Hiccups(LOOKS, longestNs, 0, 0, late, 0, 0));
  }

  private static GeneratorPauses collections(long totalNs, long longestNs, int looks) {
    return new GeneratorPauses(
        TEN_SECONDS_NS,
        List.of(new Collector("a collector", 3, totalNs, longestNs)),
        new Hiccups(looks, 0, 0, 0, 0, 0, 0));
  }

  private List<Finding> findings(List<GeneratorPauses> ofRuns, String... membersHere) {
    ResultSamples samples = new ResultSamples();
    List<RunResult> runs = new ArrayList<>();
    for (GeneratorPauses pauses : ofRuns) {
      RunResult run = samples.run(put, runs.size() + 1, MEAN_MS, 0, ResultSamples.SHARED_HOST);
      runs.add(
          RecordBuilder.copyOf(run)
              .with(
                  RunResult::observed,
                  ResultParts.observations(List.of())
                      .with(Observations::pauses, pauses)
                      .with(Observations::machine, new MachineUse(2, busyPct, 0, null))
                      .with(Observations::membersHere, List.of(membersHere))
                      .build())
              .build());
    }
    return PauseChecks.of(ResultParts.row(put, runs, new Verdict(List.of()))).stream().toList();
  }

  @Test
  void hasNothingToSayOfShortAndFewPauses() {
    assertThat(findings(List.of(hiccups(10, 2 * MS)))).isEmpty();
    assertThat(findings(List.of(collections(100 * MS, 2 * MS, LOOKS)))).isEmpty();
  }

  @Test
  void invalidatesAClosedLoadOnlyIfPausesTookATenthOfItsThroughput() {
    assertThat(findings(List.of(hiccups(50, 5 * MS)))).isEmpty();
    assertThat(findings(List.of(hiccups(150, 5 * MS))))
        .extracting(Finding::code)
        .containsExactly(Code.GENERATOR_LIMITED);
  }

  @Test
  void notesOnePauseThatIsLongerThanTheP99() {
    assertThat(findings(List.of(hiccups(3, LONG_NS))))
        .singleElement()
        .satisfies(
            finding -> {
              assertThat(finding.code()).isEqualTo(Code.GENERATOR_PAUSED);
              assertThat(finding.invalidates()).isFalse();
              assertThat(finding.message()).contains("the longest pause was 50.0 ms");
            });
  }

  @Test
  void onlyNotesWhatMembersOnTheSameMachineMayHaveTaken() {
    assertThat(findings(List.of(hiccups(500, LONG_NS)), "m1"))
        .extracting(Finding::code)
        .containsExactly(Code.GENERATOR_PAUSED);
  }

  @Test
  void namesTheWorstRun() {
    assertThat(findings(List.of(hiccups(20, 2 * MS), hiccups(30, LONG_NS), hiccups(0, 0))))
        .singleElement()
        .satisfies(
            finding -> assertThat(finding.message()).startsWith("in run 2 ").contains("3.00"));
  }

  /** The longest pause need not be in the run with the most paused time. */
  @Test
  void namesTheLongestPauseWithItsRun() {
    assertThat(findings(List.of(hiccups(300, 20 * MS), hiccups(200, 226 * MS)), "m1"))
        .singleElement()
        .satisfies(
            finding ->
                assertThat(finding.message())
                    .startsWith("in run 1 the load generator was paused for 30.00% of the time")
                    .contains("; the longest pause was 226.0 ms, in run 2 (p99 latency "));
  }

  @Test
  void notesALongPauseInAnyRun() {
    assertThat(findings(List.of(hiccups(8, 2 * MS), hiccups(3, LONG_NS))))
        .extracting(Finding::code)
        .containsExactly(Code.GENERATOR_PAUSED);
  }

  @Test
  void reportsNothingWithoutObservations() {
    ScenarioResult row =
        ResultParts.row(
            put, List.of(new ResultSamples().run(put, 1, MEAN_MS, 0)), new Verdict(List.of()));

    assertThat(PauseChecks.of(row)).isEmpty();
  }

  @Test
  void blamesTheGeneratorOnASharedMachineOnlyIfTheCpusWereIdleMeanwhile() {
    List<GeneratorPauses> paused =
        List.of(
            new GeneratorPauses(
                TEN_SECONDS_NS, List.of(), new Hiccups(LOOKS, LONG_NS, 0, 0, 200, 160, 0)));
    assertThat(findings(paused, "m1")).noneMatch(Finding::invalidates);

    busyPct = 75;

    assertThat(findings(paused, "m1"))
        .extracting(Finding::code)
        .containsExactly(Code.GENERATOR_LIMITED);
  }
}
