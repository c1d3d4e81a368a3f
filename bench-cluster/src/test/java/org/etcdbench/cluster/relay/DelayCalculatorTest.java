package org.etcdbench.cluster.relay;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.LongStream;
import org.etcdbench.core.scenario.PeerDelay;
import org.junit.jupiter.api.Test;

class DelayCalculatorTest {
  private static DelayCalculator calculator(long delayUs, long jitterUs) {
    return new DelayCalculator(
        new PeerDelay(Duration.ofNanos(delayUs * 1000), Duration.ofNanos(jitterUs * 1000)));
  }

  @Test
  void takesHalfARoundTripEachWay() {
    assertThat(calculator(1000, 0).dueNs(7)).isEqualTo(500_007);
  }

  @Test
  void spreadsTheJitterEvenlyOverEachWay() {
    DelayCalculator calculator = calculator(1000, 200);
    LongStream waits = LongStream.range(0, 10_000).map(i -> calculator.dueNs(0));

    assertThat(waits.summaryStatistics())
        .satisfies(
            all -> {
              assertThat(all.getMin()).isBetween(500_000L, 501_000L);
              assertThat(all.getMax()).isBetween(599_000L, 600_000L);
              assertThat(all.getAverage()).isBetween(549_000.0, 551_000.0);
            });
  }

  @Test
  void wakesUpEarlierByWhatTimersAreUsuallyLate() {
    DelayCalculator calculator = calculator(1000, 0);
    assertThat(calculator.earlyNs()).isZero();

    for (int i = 0; i < 32; i++) {
      calculator.recordLateness(i % 4 == 0 ? 9_000_000 : 150_000);
    }
    assertThat(calculator.earlyNs()).isEqualTo(150_000);
  }

  @Test
  void neverWakesUpBeforeHalfOfTheWay() {
    DelayCalculator calculator = calculator(1000, 0);
    LongStream.range(0, 32).forEach(i -> calculator.recordLateness(2_000_000));

    assertThat(calculator.earlyNs()).isEqualTo(250_000);
  }

  @Test
  void forgetsHowLateTimersWereLongAgo() {
    DelayCalculator calculator = calculator(10_000, 0);
    LongStream.range(0, 1000).forEach(i -> calculator.recordLateness(2_000_000));
    LongStream.range(0, 160).forEach(i -> calculator.recordLateness(100_000));

    assertThat(calculator.earlyNs()).isEqualTo(100_000);
  }

  @Test
  void allowsAsManyBytesInFlightAsAGigabitLink() {
    assertThat(calculator(100_000, 0).maxBytes()).isEqualTo(6_250_000);
    assertThat(calculator(1, 0).maxBytes()).isEqualTo(262_144);
  }
}
