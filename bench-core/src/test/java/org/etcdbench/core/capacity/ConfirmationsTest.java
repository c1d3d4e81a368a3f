package org.etcdbench.core.capacity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.util.List;
import org.etcdbench.core.scenario.Slo;
import org.junit.jupiter.api.Test;

class ConfirmationsTest {
  private static final Duration EACH = Duration.ofMinutes(5);

  private final Confirmations confirmations =
      new Confirmations(List.of(Criterion.of(Slo.parse("p99<1s"))), 2, EACH);

  private void hold(double perSec, boolean overloaded) {
    confirmations.add(
        new Trial(perSec, overloaded, List.of(new Lateness(300, 100_000, 0, 0, 0)), null));
  }

  @Test
  void keepsARateThatPassedWhileItCoversThePlanningRate() {
    hold(2000, false);

    assertThat(confirmations.nextPerSec(2500)).isEqualTo(2000);
    assertThat(confirmations.nextPerSec(1800)).isEqualTo(2000);
  }

  @Test
  void startsAgainAtAHigherRateWhenTheIntervalHasRisen() {
    hold(2000, false);
    hold(2000, false);

    assertThat(confirmations.nextLength(2000)).isZero();
    assertThat(confirmations.nextPerSec(4000)).isEqualTo(4000);
    assertThat(confirmations.nextLength(4000)).isEqualTo(EACH);
  }

  @Test
  void neverReturnsToARateThatMissed() {
    hold(2300, true);
    assertThat(confirmations.nextPerSec(4000)).isCloseTo(2000, within(0.01));

    hold(1900, false);
    assertThat(confirmations.nextPerSec(4000)).isEqualTo(1900);
  }
}
