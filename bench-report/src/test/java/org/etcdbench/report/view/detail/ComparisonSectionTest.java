package org.etcdbench.report.view.detail;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.OpenSamples;
import org.etcdbench.core.result.OutcomeResult;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.format.ComparisonView;
import org.etcdbench.report.write.TerminalWriter;
import org.etcdbench.testing.RecordBuilder;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ComparisonSectionTest {
  private static final Finding ELECTION = new Finding(Finding.Code.LEADER_CHANGED, "m2 leads.");
  private static final Finding ERRORS = new Finding(Finding.Code.ERRORS, "All failed.");

  @Test
  void comparesEverySizeWithTheSmallest() throws IOException {
    BenchResult result =
        new ResultSamples()
            .row(ResultSamples.put(7), 3, 4)
            .row(ResultSamples.put(3), 3, 1)
            .row(ResultSamples.put(5), 3, 2)
            .build();

    assertThat(table(ScenarioKey.MEMBERS, result))
        .startsWith("By members (baseline: 3)\n")
        .containsPattern(
            "(?s)put leader 1/1]\n3 .*\n5 .*\n7 .*\n5 vs 3 +-[45]\\d%.*\n7 vs 3 +-7\\d%")
        .doesNotContain("?");
  }

  @Test
  void printsNoRatioIfThereIsOneValueOnly() throws IOException {
    assertThat(table(ScenarioKey.TARGET, ResultSamples.twoSizes()))
        .contains("By target (baseline: leader)")
        .doesNotContain(" vs ");
    assertThat(table(ScenarioKey.KEY_SIZE, ResultSamples.twoSizes()))
        .startsWith("By key_size (only 8)\n");
  }

  @Test
  void leavesTheRatioBlankWhereASideHasNoData() throws IOException {
    BenchResult result =
        new ResultSamples()
            .row(ResultSamples.put(3), 2, 1)
            .row(ResultSamples.put(7), List.of())
            .build();
    String table = table(ScenarioKey.MEMBERS, result);

    assertThat(table).containsPattern("(?m)^7 +no data$");
    assertThat(table).containsPattern("(?m)^7 vs 3 +\\(not compared\\)$");
  }

  @Test
  void keepsTheNumbersOfAnInvalidRowButDoesNotCompareThem() throws IOException {
    ResultSamples samples = new ResultSamples();
    Scenario seven = ResultSamples.put(7);
    BenchResult result =
        samples
            .row(ResultSamples.put(3), 2, 1)
            .row(
                seven,
                List.of(samples.run(seven, 1, 2, 0), samples.run(seven, 2, 2, 0)),
                ELECTION,
                ERRORS)
            .build();
    String table = table(ScenarioKey.MEMBERS, result);

    assertThat(table).containsPattern("(?m)^7 +\\d+ .*  LEADER_CHANGED \\+ ERRORS$");

    assertThat(table).containsPattern("(?m)^7 vs 3 +\\(not compared\\)$");
  }

  @Test
  void marksWhatBreaksLittlesLaw() throws IOException {
    ResultSamples samples = new ResultSamples();
    Scenario put = ResultSamples.put(3);
    IterationResult iteration = samples.iteration(put, IterationResult.Kind.MEASUREMENT, 1, 2, 0);
    IterationResult longer =
        RecordBuilder.copyOf(iteration)
            .with(IterationResult::index, 1)
            .with(IterationResult::windowNs, iteration.windowNs() * 2)
            .with(IterationResult::generator, null)
            .build();
    RunResult run = samples.run(1, List.of(longer));

    assertThat(table(ScenarioKey.MEMBERS, samples.row(put, List.of(run)).build()))
        .contains("-50.1%!")
        .containsOnlyOnce("Little's law")
        .doesNotContain("±", "imported")
        .containsOnlyOnce("percentile");
  }

  @ParameterizedTest
  @EnumSource(ScenarioKey.class)
  @QuickSystemTest
  void staysWithinItsWidthWhateverTheNames(ScenarioKey key) throws IOException {
    String longest = "m" + "x".repeat(62);
    ResultSamples samples = new ResultSamples();
    for (int members : new int[] {3, 7}) {
      samples.row(extreme(members, Consistency.LINEARIZABLE, longest, 8), 3, 80, ELECTION, ERRORS);
      samples.row(
          extreme(members, Consistency.SERIALIZABLE, "y" + longest.substring(2), 32768), 3, 80);
    }
    samples.row(ResultSamples.put(3), 3, 0.001);
    Scenario open = OpenSamples.put(DriverKind.JETCD, 100_000, Arrival.POISSON);
    samples.row(open, new OpenSamples().runs(samples, open, 1), ELECTION, ERRORS);
    BenchResult result = samples.build();
    StringBuilder out = new StringBuilder();
    TerminalWriter.PLAIN.writeFull(
        ComparisonView.of(Comparison.by(key, result), List.of(result)), out);
    String table = out.toString();

    assertThat(table.lines())
        .allSatisfy(
            line -> assertThat(line).hasSizeLessThanOrEqualTo(TerminalWriter.PLAIN.width()));
    assertThat(table).endsWith("\n").doesNotContain(" \n");
  }

  @Test
  void setsOfferedBesideAchievedWhereALoadIsOpen() throws IOException {
    ResultSamples samples = new ResultSamples();
    Scenario open = OpenSamples.put(DriverKind.LEAN, 1000, Arrival.CONSTANT);
    BenchResult result =
        samples
            .row(open, List.of(samples.run(1, List.of(new OpenSamples().overloaded(1, 1000, 2)))))
            .build();

    assertThat(table(ScenarioKey.RATE, result))
        .contains("offered/s")
        .containsPattern("conns=10]\n1000 +1,000 +875 ")
        .doesNotContain("Little");
    assertThat(table(ScenarioKey.MEMBERS, ResultSamples.twoSizes())).doesNotContain("offered");
  }

  @Test
  void comparesTheCpuCostOfDrivers() throws IOException {
    ResultSamples samples = new ResultSamples();
    for (DriverKind driver : List.of(DriverKind.LEAN, DriverKind.JETCD)) {
      Scenario open = OpenSamples.put(driver, 1000, Arrival.CONSTANT);
      samples.row(open, new OpenSamples().runs(samples, open, 1));
    }

    assertThat(generator(ScenarioKey.DRIVER, samples.build()))
        .contains("service p99")
        .containsPattern("jetcd +2\\.\\d{3} +0\\.\\d{3} +24\\.5 +31\n")
        .containsPattern("jetcd vs lean +[-+]?[\\d.]+% +0\\.0%\n")
        .doesNotContain("waited", "agree");
  }

  @Test
  void saysThatResponseAndServiceAgreeUnderAClosedLoad() throws IOException {
    assertThat(generator(ScenarioKey.MEMBERS, ResultSamples.twoSizes()))
        .contains("agree within 2%")
        .doesNotContain("service p99");
  }

  @Test
  void showsServiceTimeWhereItDisagreesUnderAClosedLoad() throws IOException {
    ResultSamples samples = new ResultSamples();
    Scenario put = ResultSamples.put(3);
    List<OutcomeResult> late = new OpenSamples().overloaded(1, 1000, 2).outcomes();
    IterationResult iteration = samples.iteration(put, IterationResult.Kind.MEASUREMENT, 1, 2, 0);
    IterationResult slow =
        RecordBuilder.copyOf(iteration)
            .with(IterationResult::index, 1)
            .with(IterationResult::outcomes, late)
            .with(IterationResult::generator, null)
            .build();
    BenchResult result =
        samples
            .row(put, List.of(samples.run(1, List.of(slow))))
            .row(ResultSamples.put(7), 3, 1)
            .build();

    assertThat(generator(ScenarioKey.MEMBERS, result))
        .contains("service p99", "delay max")
        .contains("in 1 of 2 tests");
  }

  private static Scenario extreme(int members, Consistency consistency, String target, int key) {
    Iterations iterations = new Iterations(1, new IterationLength.Requests(1000, false));
    return new ScenarioBuilder()
        .members(members)
        .operation(Operation.RANGE)
        .consistency(consistency)
        .target(Target.of(target))
        .load(new ClosedLoad(100_000, 100_000))
        .data(Scenarios.data(key, 1_500_000, key * 1_000_000_000L, KeyOrder.SEQUENTIAL, 1))
        .warmup(iterations)
        .measurement(iterations)
        .timeout(Duration.ofSeconds(5))
        .build();
  }

  private static String table(ScenarioKey key, BenchResult result) throws IOException {
    return Rendered.text(ComparisonSection.of(Rendered.context(key, result)).blocks());
  }

  private static String generator(ScenarioKey key, BenchResult result) throws IOException {
    return Rendered.text(
        CheckSection.of(Rendered.context(key, result), RunNotes.of(result)).blocks());
  }
}
