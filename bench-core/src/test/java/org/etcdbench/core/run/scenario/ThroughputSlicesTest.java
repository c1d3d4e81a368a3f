package org.etcdbench.core.run.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.etcdbench.core.load.record.IterationRecorder;
import org.etcdbench.core.load.record.IterationRecording;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Scenario;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ThroughputSlicesTest {
  private static final long MS = 1_000_000;

  /** One request in each millisecond. */
  private static IterationRecording recording(Outcome outcome, long fromMs, long toMs) {
    IterationRecorder recorder = new IterationRecorder();
    for (long ms = fromMs; ms < toMs; ms++) {
      recorder.record(outcome, ms * MS, MS, MS, 0);
    }
    return recorder.finish();
  }

  @ParameterizedTest
  @ValueSource(longs = {500, 599, 1_534, 6_210, 40_000})
  void aConstantRateIsTheSameInEverySlice(long windowMs) {
    assertThat(
            ThroughputSlices.okPerSec(
                recording(Outcome.OK, 0, windowMs).intervals(), windowMs * MS))
        .hasSize(5)
        .containsOnly(1000.0);
  }

  @Test
  void addsUpWorkersAndCountsNeitherFailuresNorAStall() {
    IterationRecording all =
        IterationRecording.merge(
            List.of(
                recording(Outcome.OK, 0, 1_000),
                recording(Outcome.OK, 500, 750),
                recording(Outcome.TIMEOUT, 1_000, 1_500),
                recording(Outcome.OK, 2_000, 2_500)));

    assertThat(ThroughputSlices.okPerSec(all.intervals(), 2_500 * MS))
        .containsExactly(1000.0, 1500.0, 0.0, 0.0, 1000.0);
  }

  @Test
  void aShortWindowIsNotDivided() {
    assertThat(ThroughputSlices.okPerSec(recording(Outcome.OK, 0, 499).intervals(), 499 * MS))
        .isEmpty();
  }

  @Test
  void aProfileWithSeveralIterationsKeepsThem() {
    Scenario put = ResultSamples.put(3);
    IterationLength second = new IterationLength.Time(Duration.ofSeconds(1));

    assertThat(List.of(1, 3))
        .map(count -> put.with(put.load(), put.warmup(), new Iterations(count, second)))
        .map(ThroughputSlices::applyTo)
        .containsExactly(true, false);
  }
}
