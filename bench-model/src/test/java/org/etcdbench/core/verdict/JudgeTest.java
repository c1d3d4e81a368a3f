package org.etcdbench.core.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.HdrHistogram.Histogram;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.OutcomeResult;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Scenarios;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JudgeTest {
  private static final int CLIENTS = 10;
  private static final long LATENCY_NS = 1_000_000;
  private static final int REQUESTS = 1000;

  /** The time that ten clients need for 1,000 requests of 1 ms. */
  private static final long WINDOW_NS = REQUESTS * LATENCY_NS / CLIENTS;

  private static Verdict judge(double maxErrorPct, RunResult... runs) {
    return new Judge(maxErrorPct, false).judge(Scenarios.put(3, CLIENTS), List.of(runs)).verdict();
  }

  private static RunResult run(int number, int errors, long windowNs, Finding... findings) {
    return run(number, errors, Map.of(), windowNs, findings);
  }

  private static RunResult run(
      int number, int errors, Map<String, Long> texts, long windowNs, Finding... findings) {
    List<OutcomeResult> outcomes = new ArrayList<>();
    outcomes.add(outcome(Outcome.OK, REQUESTS - errors));
    if (errors > 0) {
      outcomes.add(outcome(Outcome.TIMEOUT, errors));
    }
    IterationResult iteration =
        ResultParts.iteration(windowNs, outcomes).with(IterationResult::errorTexts, texts).build();
    return ResultParts.run(List.of(iteration))
        .with(RunResult::run, number)
        .with(RunResult::position, number)
        .with(RunResult::findings, List.of(findings))
        .build();
  }

  private static OutcomeResult outcome(Outcome outcome, int count) {
    Histogram histogram = Latency.newHistogram();
    histogram.recordValueWithCount(LATENCY_NS, count);
    Latency latency = Latency.of(histogram, count * LATENCY_NS, LATENCY_NS, LATENCY_NS);
    return new OutcomeResult(outcome, latency, latency, null);
  }

  @Test
  void findsNothingInAGoodRow() {
    Verdict verdict = judge(0, run(1, 0, WINDOW_NS), run(2, 0, WINDOW_NS));

    assertThat(verdict.findings()).isEmpty();
    assertThat(verdict.label()).isEqualTo("VALID");
  }

  @Test
  void refusesMoreErrorsThanAllowed() {
    assertThat(judge(0.1, run(1, 2, WINDOW_NS), run(2, 1, WINDOW_NS)).findings())
        .containsExactly(
            new Finding(Code.ERRORS, "3 of 2000 requests failed (0.150%, limit 0.1%)"));
    assertThat(judge(0, run(1, 1, WINDOW_NS)).label()).isEqualTo("ERRORS");
  }

  @Test
  void notesErrorsUpToWhatIsAllowed() {
    Verdict verdict = judge(0.15, run(1, 2, WINDOW_NS), run(2, 1, WINDOW_NS));

    assertThat(verdict.findings())
        .containsExactly(
            new Finding(Code.SOME_ERRORS, "3 of 2000 requests failed (0.150%, limit 0.15%)"));
    assertThat(verdict.valid()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"1.125, -11.1", "0.9, +11.1", "2, -50.0"})
  void refusesThroughputThatDoesNotFitTheLatency(double factor, String off) {
    RunResult run = run(1, 0, Math.round(WINDOW_NS * factor));

    assertThat(judge(0, run).findings())
        .containsExactly(
            new Finding(
                Code.LITTLES_LAW,
                "throughput × mean latency differs by "
                    + off
                    + "% from the number of clients (10)"));
  }

  @ParameterizedTest
  @CsvSource({"1.025", "1.1", "0.92", "1"})
  void acceptsThroughputThatFitsToTenPercent(double factor) {
    assertThat(judge(0, run(1, 0, Math.round(WINDOW_NS * factor))).findings()).isEmpty();
  }

  @Test
  void repeatsWhatTheRunsFoundOnceEach() {
    Finding shared = new Finding(Code.SHARED_HOST, "all on one machine");
    Finding memory = new Finding(Code.DATA_IN_MEMORY, "in memory");
    Finding lost = new Finding(Code.MEMBER_LOST, "m2 is gone");

    Verdict verdict =
        judge(
            0,
            run(1, 0, WINDOW_NS, shared, memory),
            run(2, 0, WINDOW_NS, shared, memory, lost),
            run(3, 0, WINDOW_NS, shared, new Finding(Code.MEMBER_LOST, "m3 is gone"), lost));

    assertThat(verdict.findings())
        .containsExactly(shared, memory, lost, new Finding(Code.MEMBER_LOST, "m3 is gone"));
    assertThat(verdict.label()).isEqualTo("MEMBER_LOST");
  }

  @Test
  void namesEachReasonOnce() {
    Finding changed = new Finding(Code.LEADER_CHANGED, "m1 to m2");

    assertThat(judge(0, run(1, 1, WINDOW_NS, changed), run(2, 0, 2 * WINDOW_NS, changed)).label())
        .isEqualTo("LEADER_CHANGED+ERRORS");
  }

  @Test
  void hasNothingToSayOfThroughputWhenNothingWasMeasured() {
    RunResult nothing = ResultParts.run(List.of()).build();

    assertThat(judge(0, nothing).findings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "invalid argument: etcdserver: request is too large | etcdserver: request is too large; lower value-size",
        "out of range: etcdserver: mvcc: required revision has been compacted | etcdserver: mvcc: required revision has been compacted; keep more history",
        "unavailable: etcdserver: request timed out, possibly due to connection lost | etcdserver: request timed out; lower the load",
        "internal: something new | internal: something new; 3 of 1000"
      })
  void beginsWithTheMostFrequentErrorAndItsRemedy(String recorded, String expected) {
    Map<String, Long> texts = Map.of(recorded, 2L, "unavailable: etcdserver: no leader", 1L);

    assertThat(judge(0, run(1, 3, texts, WINDOW_NS)).findings().get(0).message())
        .startsWith(expected)
        .endsWith("3 of 1000 requests failed (0.300%, limit 0.0%)");
  }

  @Test
  void countsErrorsTogetherThatDifferOnlyInTheirDetails() {
    Map<String, Long> texts =
        Map.of(
            "resource exhausted: grpc: received message larger than max (700 vs. 600)", 2L,
            "resource exhausted: grpc: received message larger than max (800 vs. 600)", 2L,
            "unavailable: etcdserver: no leader", 3L);

    assertThat(judge(0, run(1, 7, texts, WINDOW_NS)).findings().get(0).message())
        .startsWith("grpc: received message larger than max; lower value-size");
  }
}
