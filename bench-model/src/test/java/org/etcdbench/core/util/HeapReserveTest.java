package org.etcdbench.core.util;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class HeapReserveTest {
  private final AtomicBoolean heapMostlyUsed = new AtomicBoolean();
  private final HeapReserve reserve = new HeapReserve(heapMostlyUsed::get);

  @Test
  void staysLostOnceItWasClearedInAFullHeap() {
    reserve.setAside();
    heapMostlyUsed.set(true);
    assertThat(reserve.lost()).isFalse();

    reserve.clear();

    assertThat(reserve.lost()).isTrue();
    heapMostlyUsed.set(false);
    assertThat(reserve.lost()).isTrue();
  }

  @Test
  void isSetAsideAgainIfItWasClearedWhileTheHeapHadRoom() {
    reserve.setAside();

    reserve.clear();

    assertThat(reserve.lost()).isFalse();
    heapMostlyUsed.set(true);
    assertThat(reserve.lost()).isFalse();
  }

  @Test
  void stopsOnlyTheLoadsThatHeldItWhenItIsGivenUp() {
    HeapReserve earlier = HeapReserve.hold();

    HeapReserve.giveUp();

    assertThat(earlier.lost()).isTrue();
    assertThat(HeapReserve.hold().lost()).isFalse();
  }
}
