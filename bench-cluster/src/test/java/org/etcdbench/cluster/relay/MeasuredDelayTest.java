package org.etcdbench.cluster.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import org.etcdbench.core.scenario.PeerDelay;
import org.junit.jupiter.api.Test;

class MeasuredDelayTest {
  private final MeasuredDelay measured =
      new MeasuredDelay(new PeerDelay(Duration.ofMillis(1), Duration.ofMillis(1)));

  @Test
  void isTwiceTheMedianOneWayDelay() {
    assertThat(measured.roundTripNs()).isEmpty();

    for (int i = 0; i < 1000; i++) {
      measured.add(500_000 + 200 * i);
    }
    assertThat(measured.roundTripNs().orElseThrow()).isCloseTo(1_200_000, within(2_000.0));
  }

  @Test
  void countsDelaysBeyondItsRange() {
    measured.add(Long.MAX_VALUE);

    assertThat(measured.roundTripNs().orElseThrow()).isGreaterThan(15_000_000);
  }
}
