package org.etcdbench.core.steady;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;

@SuppressWarnings("deprecation") // the class is released, so it must keep working
class FallingCostTest {
  private static final int NEVER = 1_000;

  /** Returns the number of samples until the cost is considered settled. */
  private static int samplesUntilSettled(IntToDoubleFunction cost) {
    FallingCost falling = new FallingCost();
    int sample = 1;
    while (sample < NEVER && !falling.stopsWith(cost.applyAsDouble(sample))) {
      sample++;
    }
    return sample;
  }

  @Test
  void settlesAfterTwoWindowsIfTheCostDoesNotFall() {
    assertThat(samplesUntilSettled(sample -> 25)).isEqualTo(2 * FallingCost.WINDOW);
    assertThat(samplesUntilSettled(sample -> 25 + sample)).isEqualTo(2 * FallingCost.WINDOW);
  }

  @Test
  void waitsWhileItFalls() {
    assertThat(samplesUntilSettled(sample -> Math.pow(0.9, sample))).isEqualTo(NEVER);
    assertThat(samplesUntilSettled(sample -> Math.max(20, 100 - 5 * sample))).isBetween(17, 21);
  }

  @Test
  void ignoresSamplesWithoutRequests() {
    assertThat(samplesUntilSettled(sample -> sample % 2 == 0 ? Double.NaN : 25)).isEqualTo(11);
  }

  /** Models JIT warm-up: the cost per request falls from 200 µs to 20 µs. */
  @Test
  void settlesNearTheFinalCostDespiteNoise() {
    Random random = new Random(42);
    double worst = 0;
    for (int i = 0; i < 200; i++) {
      int over =
          samplesUntilSettled(
              sample -> (20 + 180 * Math.exp(-sample / 3.0)) * (1 + 0.05 * random.nextGaussian()));
      worst = Math.max(worst, 180 * Math.exp(-over / 3.0) / 20);
    }
    assertThat(worst).isLessThan(0.25);
  }
}
