package org.etcdbench.report.summary;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.GeneratorPauses;
import org.etcdbench.core.result.GeneratorResult;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.OutcomeResult;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.verdict.OnePause;
import org.etcdbench.report.summary.Objective.Verdict;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A pause of the load generator cannot miss a target, and cannot excuse the cluster. */
class PausedTargetsTest {
  private static final long MS = 1_000_000;

  private static Verdict verdict(String target, ScenarioResult... rows) {
    ResultSamples samples = new ResultSamples();
    for (ScenarioResult row : rows) {
      samples.row(row.scenario(), row.runs(), row.verdict().findings().toArray(Finding[]::new));
    }
    return Summary.of(samples.build(), List.of(Slo.parse(target)))
        .objectives()
        .get(0)
        .outcomes()
        .get(0)
        .verdict();
  }

  @ParameterizedTest
  @CsvSource({
    "SIGNAL,  p99<500ms, UNKNOWN",
    "SIGNAL,  p99<20ms,  UNKNOWN",
    "SIGNAL,  max<20ms,  UNKNOWN",
    "SIGNAL,  mean<5ms,  UNKNOWN",
    "SIGNAL,  p99<1ms,   MISSED",
    "SIGNAL,  mean<1ms,  MISSED",
    "SIGNAL,  qps>600,   MISSED",
    "CLUSTER, p99<500ms, MISSED",
    "CLUSTER, mean<5ms,  MISSED"
  })
  void anOpenLoadOf500PerSecondAt1500Microseconds(
      OnePause.Cause cause, String target, Verdict expected) {
    assertThat(verdict(target, new OnePause(cause, 1000).open(64))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "SIGNAL,     max<500ms,   UNKNOWN",
    "COLLECTION, p99.9<500ms, UNKNOWN",
    "SIGNAL,     mean<12ms,   UNKNOWN",
    "SIGNAL,     qps>9000,    UNKNOWN",
    "SIGNAL,     p99<9ms,     MISSED",
    "SIGNAL,     mean<9ms,    MISSED",
    "SIGNAL,     qps>11000,   MISSED",
    "CLUSTER,    max<500ms,   MISSED",
    "CLUSTER,    qps>9000,    MISSED"
  })
  void aClosedLoadOf100ClientsAt10Milliseconds(
      OnePause.Cause cause, String target, Verdict expected) {
    assertThat(verdict(target, new OnePause(cause, 1000).closed())).isEqualTo(expected);
  }

  @Test
  void anotherTestStillMissesTheTarget() {
    ScenarioResult paused = new OnePause(OnePause.Cause.SIGNAL, 1500).closed();
    ScenarioResult stalled = new OnePause(OnePause.Cause.CLUSTER, 1000).open(64);

    assertThat(verdict("max<500ms", paused, stalled)).isEqualTo(Verdict.MISSED);
  }

  @ParameterizedTest
  @CsvSource({
    "6000, 1, errors<0.1%, UNKNOWN",
    "6000, 1, max<1s,      UNKNOWN",
    "6000, 1, mean<10ms,   UNKNOWN",
    "6000, 5, errors<0.1%, MISSED",
    "6000, 5, max<1s,      MISSED",
    "200,  1, errors<0.1%, MISSED"
  })
  void onlyTheRequestInFlightCanTimeOutInAPause(
      long pauseMs, int timeouts, String target, Verdict expected) {
    assertThat(verdict(target, oneClient(pauseMs, 2, timeouts))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"210, UNKNOWN", "3000, MISSED"})
  void aPauseDoesNotExplainAMuchLongerRequest(long slowestMs, Verdict expected) {
    assertThat(verdict("max<100ms", oneClient(200, slowestMs, 0))).isEqualTo(expected);
  }

  /** 500 requests of 2 ms, one further request, and some that time out after 5 s. */
  private static ScenarioResult oneClient(long pauseMs, long furtherMs, int timeouts) {
    Scenario test = ResultSamples.put(3);
    Latency ok =
        Latency.ofValues(
            LongStream.range(0, 501).map(i -> (i == 0 ? furtherMs : 2) * MS).toArray());
    Latency late = Latency.ofValues(LongStream.range(0, timeouts).map(i -> 6000 * MS).toArray());
    List<OutcomeResult> outcomes =
        new ArrayList<>(List.of(new OutcomeResult(Outcome.OK, ok, ok, null)));
    if (timeouts > 0) {
      outcomes.add(new OutcomeResult(Outcome.TIMEOUT, late, late, null));
    }
    long windowNs = ok.sumNs() + late.sumNs();
    long pauseNs = Duration.ofMillis(pauseMs).toNanos();
    long missed = pauseMs / 10;
    GeneratorPauses pauses =
        new GeneratorPauses(
            windowNs,
            List.of(),
            new GeneratorPauses.Hiccups(
                windowNs / (10 * MS), pauseNs, pauseNs, pauseNs, missed, missed - 1, missed - 10));
    IterationResult window =
        ResultParts.iteration(windowNs, outcomes)
            .with(
                IterationResult::generator,
                new GeneratorResult(windowNs, 0, 0, ok.count(), null, null, null, null, null, 0L))
            .build();
    RunResult run =
        ResultParts.run(List.of(window))
            .with(
                RunResult::observed,
                ResultParts.observations(List.of())
                    .with(Observations::pauses, pauses)
                    .with(Observations::membersHere, List.of("m1"))
                    .build())
            .build();
    return new ResultSamples().row(test, List.of(run)).build().scenarios().get(0);
  }
}
