package org.etcdbench.core.steady;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;

class FallingCostTest {
  private static final int NEVER = 1_000;

  /** Returns the number of samples until the cost is considered settled. */
  private static int looks(IntToDoubleFunction cost) {
    FallingCost falling = new FallingCost();
    int look = 1;
    while (look < NEVER && !falling.stopsWith(cost.applyAsDouble(look))) {
      look++;
    }
    return look;
  }

  @Test
  void takesAsManyLooksAsItComparesWhereNothingFalls() {
    assertThat(looks(look -> 25)).isEqualTo(2 * FallingCost.WINDOW);
    assertThat(looks(look -> 25 + look)).isEqualTo(2 * FallingCost.WINDOW);
  }

  @Test
  void waitsWhileItFalls() {
    assertThat(looks(look -> Math.pow(0.9, look))).isEqualTo(NEVER);
    assertThat(looks(look -> Math.max(20, 100 - 5 * look))).isBetween(17, 21);
  }

  @Test
  void learnsNothingFromALookWithoutRequests() {
    assertThat(looks(look -> look % 2 == 0 ? Double.NaN : 25)).isEqualTo(11);
  }

  /** Models JIT warm-up: the cost per request falls from 200 µs to 20 µs. */
  @Test
  void endsWithinSomePercentOfWhatItCostsInTheEndDespiteNoise() {
    Random random = new Random(42);
    double worst = 0;
    for (int i = 0; i < 200; i++) {
      int over =
          looks(look -> (20 + 180 * Math.exp(-look / 3.0)) * (1 + 0.05 * random.nextGaussian()));
      worst = Math.max(worst, 180 * Math.exp(-over / 3.0) / 20);
    }
    assertThat(worst).isLessThan(0.25);
  }
}
