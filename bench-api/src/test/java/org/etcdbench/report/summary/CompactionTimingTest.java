package org.etcdbench.report.summary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.etcdbench.report.summary.SimulatedMeasurement.PERIOD_MS;
import static org.etcdbench.report.summary.SimulatedMeasurement.RUNS;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.DoubleStream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.ComparedKey;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.CompletedRuns;
import org.etcdbench.report.util.Results;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Moves a compaction through the measurement that follows a growth from 3 to 5 members. */
@QuickSystemTest
class CompactionTimingTest {
  private static final BenchResult BEFORE = new SimulatedMeasurement(3, 0).with(-60_000, true);

  /** How the later measurement ended. */
  enum Ending {
    NORMAL,
    EXCUSED,
    STOPPED,
    FELL_BEHIND;

    static Ending of(BenchResult result) {
      if (Results.verdictHas(result, Code.PROBE_LATENCY)) {
        return STOPPED;
      }
      if (Results.verdictHas(result, Code.OVERLOADED)) {
        return FELL_BEHIND;
      }
      return Results.verdictHas(result, Code.PASSING_BACKLOG) ? EXCUSED : NORMAL;
    }
  }

  private static double[] everyHalfSecondMs() {
    return DoubleStream.iterate(-6000, ms -> ms < 2 * RUNS * PERIOD_MS, ms -> ms + 500).toArray();
  }

  private static Headline headline(BenchResult after) {
    List<BenchResult> both = List.of(BEFORE, after);
    Comparison comparison = Comparison.by(new ComparedKey.OfScenario(ScenarioKey.MEMBERS), both);
    return Summary.of(comparison.shared(), both).headline();
  }

  private static String firstSentence(Headline headline) {
    return headline.conclusion().split("\\. ", -1)[0];
  }

  /** The mean of the last test that ran, without a run that was stopped if it has others. */
  private static String lastMean(BenchResult result) {
    List<ScenarioResult> tests = CompletedRuns.of(result).scenarios();
    return Units.ms(tests.get(tests.size() - 1).ok().meanNs() / Units.NS_PER_MS);
  }

  @ParameterizedTest
  @CsvSource({"true, STOPPED", "false, FELL_BEHIND"})
  void twoSlowMembersAlwaysLeadTheAnswer(boolean guarded, Ending worst) {
    SimulatedMeasurement measurement = new SimulatedMeasurement(5, 2);
    Set<Ending> endings = EnumSet.noneOf(Ending.class);
    for (double atMs : everyHalfSecondMs()) {
      BenchResult after = measurement.with(atMs, guarded);
      Headline headline = headline(after);
      endings.add(Ending.of(after));

      if (after.scenarios().size() == 1) {
        // the first run was stopped, so only its stop is known
        assertThat(headline.lines().get(0).change().kind()).isEqualTo(Change.Kind.WORSE);
        assertThat(firstSentence(headline)).as("at %s ms", atMs).contains("stopped");
      } else {
        assertThat(firstSentence(headline))
            .as("at %s ms", atMs)
            .containsSubsequence("over all members", lastMean(after), lastMean(BEFORE));
        assertThat(headline.lines())
            .as("at %s ms", atMs)
            .anyMatch(
                line -> line.change().kind() == Change.Kind.WORSE || line.change().ratio() > 10);
      }
    }
    assertThat(endings).containsExactlyInAnyOrder(Ending.NORMAL, Ending.EXCUSED, worst);
  }

  @Test
  void aCompactionInTheLastSecondsOfAWindowInvalidatesNothing() {
    SimulatedMeasurement measurement = new SimulatedMeasurement(5, 2);
    for (double atMs = 6000; atMs <= 10_000; atMs += 500) {
      assertThat(measurement.with(PERIOD_MS + atMs, false).valid()).as("at %s ms", atMs).isTrue();
    }
  }

  @Test
  void equalMembersAreNeverCalledWorse() {
    SimulatedMeasurement measurement = new SimulatedMeasurement(5, 0);
    for (double atMs : everyHalfSecondMs()) {
      BenchResult after = measurement.with(atMs, true);

      assertThat(after.valid()).as("at %s ms", atMs).isTrue();
      assertThat(headline(after).changes())
          .as("at %s ms", atMs)
          .hasSize(2)
          .allMatch(change -> change.decision() == Change.Kind.UNCLEAR);
    }
  }
}
