package org.etcdbench.core.disturb;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.etcdbench.core.result.StepEffect.Conclusion;
import org.etcdbench.core.result.StepEffect.Figure;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Error rates on a simulated busy machine. It stalls about once a second, for a Pareto-distributed
 * time of at least 10 ms. With the exponent 1.5, the longest stall in 20 s is typically 100 ms, and
 * over 1 s in 2% of the cases. The generator notices none of them, which is the worst case.
 */
@QuickSystemTest
class AttributionSimulationTest {

  private static final int TRIALS = Integer.getInteger("attribution.trials", 200);
  private static final Logger log = LoggerFactory.getLogger(AttributionSimulationTest.class);

  private static SimulatedDisturbance busy(Random random, int at, double exponent) {
    SimulatedDisturbance run = new SimulatedDisturbance(at + 20).step(at);
    for (double now = 0; now < at + 20; now += random.nextExponential()) {
      run.stall(now, 0.01 / Math.pow(1 - random.nextDouble(), 1 / exponent));
    }
    return run;
  }

  private static double percent(String what, BooleanSupplier trial) {
    double percent =
        100.0 * IntStream.range(0, TRIALS).filter(i -> trial.getAsBoolean()).count() / TRIALS;
    log.info("{}: {}% of {}", what, percent, TRIALS);
    return percent;
  }

  @ParameterizedTest
  @CsvSource({"20, 1.5", "8, 1.5", "20, 2.5"})
  void aHarmlessStepIsSeldomBlamed(int at, double exponent) {
    Random random = new Random(1);

    assertThat(
            percent(
                "harmless step at " + at + " s blamed, exponent " + exponent,
                () ->
                    busy(random, at, exponent)
                        .shows(effect -> effect.conclusion() == Conclusion.EFFECT)))
        .isLessThanOrEqualTo(5);
  }

  /** The errors on a killed member would reveal it anyway, so this has only the outage. */
  @ParameterizedTest
  @CsvSource({"20, 1.5, 75", "8, 1.5, 75", "20, 2.5, 97"})
  void anElectionIsFound(int at, double exponent, double leastPercent) {
    Random random = new Random(2);

    assertThat(
            percent(
                "election at " + at + " s found, exponent " + exponent,
                () ->
                    busy(random, at, exponent)
                        .stall(at, 1 + random.nextDouble())
                        .shows(effect -> effect.check(Figure.GAP_MS).attributed())))
        .isGreaterThanOrEqualTo(leastPercent);
  }

  @Test
  void aKilledLeaderIsFound() {
    Random random = new Random(3);

    assertThat(
            percent(
                "killed leader found",
                () ->
                    busy(random, 20, 1.5)
                        .stall(20, 1 + random.nextDouble())
                        .down(20, 40)
                        .shows(effect -> effect.conclusion() == Conclusion.EFFECT)))
        .isGreaterThanOrEqualTo(99);
  }
}
