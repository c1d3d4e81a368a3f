package org.etcdbench.report.summary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.ResumedStop;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.compare.ResumedStops;
import org.etcdbench.report.format.ReportFormats;
import org.etcdbench.report.gate.Gate;
import org.etcdbench.report.gate.GateRules;
import org.etcdbench.report.gate.Tolerances;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Writes take 2 ms, but 86 ms in their third run, after which the reads never ran. */
class ResumedStopTest {
  private static final Scenario WRITES = ResultSamples.put(3);
  private static final Scenario READS = ResultSamples.range(3, Consistency.LINEARIZABLE);
  private static final int KEPT_RUNS = 2;
  private static final BenchResult CLEAN = existing().row(WRITES, 5, 2).row(READS, 5, 1).build();

  private static ResultSamples existing() {
    return new ResultSamples().environment(ResultSamples.ofExistingCluster());
  }

  private static BenchResult stoppedBy(Code code) {
    ResultSamples samples = existing().status(BenchResult.Status.FAILED);
    List<RunResult> writes = new ArrayList<>();
    List<RunResult> reads = new ArrayList<>();
    for (int run = 1; run <= KEPT_RUNS; run++) {
      writes.add(samples.run(WRITES, run, 2, 0));
      reads.add(samples.run(READS, run, 1, 0));
    }
    writes.add(samples.run(WRITES, KEPT_RUNS + 1, 86, 0, new Finding(code, "stopped")));
    return samples.row(WRITES, writes).row(READS, reads).build();
  }

  private static BenchResult resumedAfter(Code code) {
    List<ResumedStop> stops = ResumedStops.latest(stoppedBy(code), KEPT_RUNS).stream().toList();
    return existing().row(WRITES, 5, 2).row(READS, 5, 1).resumedAfter(stops).build();
  }

  private static Objective.Outcome outcome(BenchResult result, String target) {
    return Summary.of(result, List.of(Slo.parse(target))).objectives().get(0).outcomes().get(0);
  }

  @ParameterizedTest
  @CsvSource({
    "PROBE_LATENCY,  mean<20ms, MISSED",
    "PROBE_LATENCY,  mean<50ms, UNKNOWN",
    "LEADER_CHANGED, mean<20ms, MISSED",
    "LEADER_CHANGED, mean<50ms, UNKNOWN"
  })
  void aTargetKeepsTheVerdictAndFigureOfTheStop(
      Code code, String target, Objective.Verdict verdict) {
    Objective.Outcome before = outcome(stoppedBy(code), target);
    Objective.Outcome after = outcome(resumedAfter(code), target);

    assertThat(before.verdict()).isEqualTo(verdict);
    assertThat(after.verdict()).isEqualTo(verdict);
    assertThat(after.worst()).isCloseTo(before.worst(), withinPercentage(1));
  }

  @ParameterizedTest
  @CsvSource({"INTERRUPTED", "RUN_FAILED"})
  void anotherEndIsNoStop(Code code) {
    BenchResult resumed = resumedAfter(code);

    assertThat(resumed.profile().stops()).isEmpty();
    assertThat(outcome(resumed, "mean<20ms").verdict()).isEqualTo(Objective.Verdict.MET);
  }

  @Test
  void theResultIsPreliminary() {
    assertThat(Summary.of(CLEAN).standing().badge()).isEqualTo(Standing.Badge.RESULT);
    assertThat(Summary.of(resumedAfter(Code.PROBE_LATENCY)).standing().badge())
        .isEqualTo(Standing.Badge.PRELIMINARY);
  }

  @Test
  void theGateRefusesItOnEitherSide() {
    BenchResult resumed = resumedAfter(Code.PROBE_LATENCY);
    GateRules rules = new GateRules(GateRules.DEFAULT_METRICS, Tolerances.parse(List.of()), 0.001);

    assertThat(new Gate(CLEAN, CLEAN, rules, List.of()).invalid()).isEmpty();
    assertThat(new Gate(CLEAN, resumed, rules, List.of()).invalid()).hasSize(1);
    assertThat(new Gate(resumed, CLEAN, rules, List.of()).invalidBaseline()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({
    "summary, resumed",
    "text, resumed",
    "md, resumed",
    "html, resumed",
    "junit, resumed",
    "jmh-table, resumed",
    "json, resumed_stops",
    "perfdash, resumed_stops"
  })
  void aFormatStatesTheStop(String format, String word) throws IOException {
    assertThat(as(format, resumedAfter(Code.PROBE_LATENCY))).contains(word);
    assertThat(as(format, CLEAN)).doesNotContain(word);
  }

  @Test
  void theTableCountsTheStopsOfEachTestAndOtavaGetsNoLine() throws IOException {
    BenchResult resumed = resumedAfter(Code.PROBE_LATENCY);

    assertThat(as("csv", resumed).lines().map(line -> line.replaceFirst(".*,", "")))
        .containsExactly("resumed_stops", "1", "0");
    assertThat(as("otava", CLEAN)).contains(CLEAN.id());
    assertThat(as("otava", resumed)).doesNotContain(resumed.id());
  }

  private static String as(String format, BenchResult result) throws IOException {
    StringBuilder text = new StringBuilder();
    ReportFormats.byName(format).write(result, text);
    return text.toString();
  }
}
