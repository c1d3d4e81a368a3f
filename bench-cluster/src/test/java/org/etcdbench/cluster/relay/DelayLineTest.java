package org.etcdbench.cluster.relay;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.etcdbench.core.scenario.PeerDelay;
import org.etcdbench.core.time.ManualTime;
import org.junit.jupiter.api.Test;

class DelayLineTest {
  private static final PeerDelay TEN_MS = new PeerDelay(Duration.ofMillis(10), Duration.ZERO);

  private final ManualTime time = new ManualTime();
  private final DelayCalculator calculator = new DelayCalculator(TEN_MS);
  private final DelayLine<String> line = new DelayLine<>(calculator);

  private void add(String what) {
    line.add(what, what.length(), time.nanoTime());
  }

  /** Removes and returns the chunks that are due. */
  private List<String> taken() {
    List<String> taken = new ArrayList<>();
    long nowNs = time.nanoTime();
    for (var chunk = line.take(nowNs); chunk != null; chunk = line.take(nowNs)) {
      taken.add(chunk.what());
    }
    return taken;
  }

  @Test
  void delaysEachChunkByHalfARoundTrip() {
    add("a");
    assertThat(line.nextInNs(time.nanoTime())).isEqualTo(5_000_000);

    time.advance(Duration.ofNanos(4_999_999));
    assertThat(taken()).isEmpty();
    time.advance(Duration.ofNanos(1));
    assertThat(taken()).containsExactly("a");
    assertThat(line.nextInNs(time.nanoTime())).isEqualTo(-1);
  }

  @Test
  void delaysChunksConcurrently() {
    add("a");
    time.advance(Duration.ofMillis(2));
    add("b");
    time.advance(Duration.ofMillis(3));
    assertThat(taken()).containsExactly("a");

    time.advance(Duration.ofMillis(2));
    assertThat(taken()).containsExactly("b");
  }

  @Test
  void neverReordersChunks() {
    PeerDelay uneven = new PeerDelay(Duration.ofMillis(2), Duration.ofMillis(20));
    DelayLine<Integer> jittery = new DelayLine<>(new DelayCalculator(uneven));
    List<Integer> taken = new ArrayList<>();
    for (int i = 0; i < 10_000; i++) {
      jittery.add(i, 1, time.nanoTime());
      time.advance(Duration.ofNanos(10_000));
      for (var chunk = jittery.take(time.nanoTime());
          chunk != null;
          chunk = jittery.take(time.nanoTime())) {
        taken.add(chunk.what());
        assertThat(time.nanoTime() - chunk.readNs()).isGreaterThanOrEqualTo(1_000_000);
      }
    }

    assertThat(taken).isNotEmpty().isSorted().doesNotHaveDuplicates();
  }

  @Test
  void isFullUntilBytesInFlightAreWritten() {
    int maxKeys = (int) calculator.maxBytes();
    line.add("large", maxKeys, time.nanoTime());
    assertThat(line.full()).isTrue();

    time.advance(Duration.ofMillis(5));
    assertThat(taken()).containsExactly("large");
    assertThat(line.full()).as("it was sent, and not taken").isTrue();

    line.arrived(maxKeys);
    assertThat(line.full()).isFalse();
  }

  @Test
  void isEmptyAfterClearing() {
    add("a");
    add("b");
    List<String> dropped = new ArrayList<>();
    line.clear(dropped::add);

    time.advance(Duration.ofMillis(5));
    assertThat(dropped).containsExactly("a", "b");
    assertThat(taken()).isEmpty();
  }
}
