package org.etcdbench.core.result.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.function.DoubleToLongFunction;
import java.util.function.LongSupplier;
import org.HdrHistogram.Histogram;
import org.etcdbench.core.result.Latency;
import org.junit.jupiter.api.Test;

class BucketCountsTest {

  @Test
  void agreesWithHdrHistogramWithoutDecoding() {
    Random random = new Random(1);
    for (int round = 0; round < 100; round++) {
      List<Latency> parts = new ArrayList<>();
      for (int part = 0; part <= round % 3; part++) {
        long[] valuesNs =
            random
                .doubles(round * 10L, 0, 34)
                .mapToLong(bits -> (long) Math.pow(2, bits))
                .toArray();
        Latency latency = latency(round % 2 == 0 ? 1 : 1 + random.nextInt(1 << 30), valuesNs);
        assertThat(BucketCounts.read(latency, null)).isEqualTo(latency.count());
        parts.add(latency);
      }
      assertAgrees(parts);
    }
  }

  @Test
  void readsTheFirstAndLastBucket() {
    Latency latency = latency(1, 0, (1L << 34) - 1);
    assertThat(BucketCounts.read(latency, null)).isEqualTo(2);
    assertAgrees(List.of(latency));
  }

  @Test
  void decodesOtherLayoutsAndHugeCounts() {
    Histogram coarse = new Histogram(1, 1_000_000, 2);
    coarse.recordValue(123_456);
    for (Latency unusual :
        List.of(latency(1, 5_000, 1L << 40), latency(1L << 50, 7), Latency.of(coarse, 0, 0, 0))) {
      assertThat(BucketCounts.total(unusual)).isEqualTo(unusual.count());
      assertAgrees(List.of(latency(3, 1_000, 2_000_000), unusual));
    }
  }

  @Test
  void treatsDamageAsDecodingDoes() {
    byte[] intact = Base64.getDecoder().decode(latency(300, 900, 40_000, 7_000_000).histogram());
    for (int at = 0; at < intact.length; at++) {
      assertSameOutcome(Arrays.copyOf(intact, at));
      for (int bit = 0; bit < Byte.SIZE; bit++) {
        byte[] damaged = intact.clone();
        damaged[at] = (byte) (damaged[at] ^ (1 << bit));
        assertSameOutcome(damaged);
      }
    }
  }

  private static void assertSameOutcome(byte[] encoded) {
    Latency latency = new Latency(0, 0, 0, 0, Base64.getEncoder().encodeToString(encoded));
    assertThat(outcome(() -> BucketCounts.total(latency)))
        .isEqualTo(outcome(() -> latency.decode().getTotalCount()));
  }

  private static String outcome(LongSupplier total) {
    try {
      return Long.toString(total.getAsLong());
    } catch (RuntimeException e) {
      return e.getClass().getName();
    }
  }

  private static void assertAgrees(List<Latency> parts) {
    Histogram all = Latency.newHistogram();
    parts.forEach(part -> all.add(part.decode()));
    DoubleToLongFunction percentilesNs = BucketCounts.percentilesNs(parts);
    for (double percent : new double[] {0, 0.1, 1, 10, 33.3, 50, 90, 95, 99, 99.9, 100}) {
      assertThat(percentilesNs.applyAsLong(percent)).isEqualTo(all.getValueAtPercentile(percent));
    }
  }

  private static Latency latency(long times, long... valuesNs) {
    Histogram histogram = Latency.newHistogram();
    Arrays.stream(valuesNs).forEach(valueNs -> histogram.recordValueWithCount(valueNs, times));
    return Latency.of(histogram, 0, 0, 0);
  }
}
