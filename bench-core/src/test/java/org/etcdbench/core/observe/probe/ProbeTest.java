package org.etcdbench.core.observe.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.time.ManualTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProbeTest {
  private final ManualTime time = new ManualTime();

  private Probe after(int ms) {
    Probe probe = new Probe("m1", time);
    time.advance(Duration.ofMillis(ms));
    return probe;
  }

  @ParameterizedTest
  @CsvSource({
    "MISSING_KEY, 2, true",
    "TIMEOUT, 10000, true",
    "UNAVAILABLE, 7000, true",
    "UNAVAILABLE, 2, false",
    "REJECTED, 2, false"
  })
  void aFailureCountsOnlyIfTheReadWasServedOrTimedOut(Outcome outcome, int ms, boolean counts) {
    Probe probe = after(ms);
    probe.failed(outcome, "");

    assertThat(Probe.latency(List.of(probe), time.nanoTime()).map(Latency::meanNs))
        .isEqualTo(counts ? Optional.of(ms * 1e6) : Optional.empty());
  }

  @Test
  void aPendingReadCountsWithItsTimeSoFar() {
    Probe answered = after(2);
    answered.succeeded();
    Probe pending = after(300);

    Latency latency = Probe.latency(List.of(answered, pending), time.nanoTime()).orElseThrow();

    assertThat(latency.meanNs()).isEqualTo(151e6);
    assertThat(latency.maxNs()).isEqualTo(300_000_000);
  }
}
