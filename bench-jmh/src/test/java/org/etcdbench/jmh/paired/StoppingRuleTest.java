package org.etcdbench.jmh.paired;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoppingRuleTest {
  private static final Cell CELL = Cell.parse("put:1/1");

  private static Samples rounds(int count, double ratio, double cpuNoise) {
    Samples samples = new Samples();
    Random random = new Random(1);
    for (int i = 0; i < count; i++) {
      samples.add(CELL, H2loadPeer.NAME, new Sample(1000, 100, 100, 1, 0));
      samples.add(
          CELL,
          "lean",
          new Sample(1000 * ratio, 100 * Math.exp(cpuNoise * random.nextGaussian()), 100, 1, 0));
    }
    return samples;
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.5, 2})
  void aQuietCellIsDoneAfterTwelveRoundsWhoeverIsAhead(double ratio) {
    assertThat(rounds(11, ratio, 0.01).within(CELL, "lean", 5)).isFalse();
    assertThat(rounds(12, ratio, 0.01).within(CELL, "lean", 5)).isTrue();
  }

  @Test
  void oneNoisyFigureKeepsItGoing() {
    assertThat(rounds(20, 1, 0.25).within(CELL, "lean", 5)).isFalse();
    assertThat(rounds(200, 1, 0.25).within(CELL, "lean", 5)).isTrue();
  }
}
