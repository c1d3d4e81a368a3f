package org.etcdbench.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.etcdbench.core.time.SimulatedTime;
import org.junit.jupiter.api.Test;

class PatienceTest {
  private final SimulatedTime time = new SimulatedTime();
  private final AtomicInteger tries = new AtomicInteger();

  @Test
  void returnsTheFirstAcceptableResult() throws Exception {
    assertThat(Patience.ask(time, tries::incrementAndGet, answer -> true)).isEqualTo(1);
    assertThat(time.passed()).isZero();
  }

  @Test
  void asksThreeTimesAndPausesInBetween() throws Exception {
    assertThat(Patience.ask(time, tries::incrementAndGet, answer -> false)).isEqualTo(3);
    assertThat(time.passed()).isEqualTo(Duration.ofSeconds(2));
  }

  @Test
  void retriesTwiceAndThenFails() throws Exception {
    assertThat(Patience.ask(time, () -> failUntil(3))).isEqualTo(3);

    tries.set(0);
    assertThatThrownBy(() -> Patience.ask(time, () -> failUntil(4))).hasMessage("try 3");
  }

  private int failUntil(int good) throws ClusterException {
    int now = tries.incrementAndGet();
    if (now < good) {
      throw new ClusterException("try " + now);
    }
    return now;
  }

  @Test
  void doesNotRetryAPermissionError() {
    assertThatThrownBy(
            () ->
                Patience.ask(
                    time,
                    () -> {
                      tries.incrementAndGet();
                      throw new NotPermittedException("not yours");
                    }))
        .hasMessage("not yours");
    assertThat(tries).hasValue(1);
  }
}
