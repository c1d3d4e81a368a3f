package org.etcdbench.core.result.histogram;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.function.DoubleToLongFunction;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramIterationValue;
import org.junit.jupiter.api.Test;

class HistogramsTest {
  private static final double[] PERCENTS = {0, 0.1, 1, 10, 33.3, 50, 90, 95, 99, 99.9, 100, 101};

  @Test
  void agreesWithHdrHistogramWithoutDecoding() {
    Random random = new Random(1);
    for (int round = 0; round < 100; round++) {
      List<String> parts = new ArrayList<>();
      for (int part = 0; part <= round % 3; part++) {
        long[] valuesNs =
            random
                .doubles(round * 10L, 0, 34)
                .mapToLong(bits -> (long) Math.pow(2, bits))
                .toArray();
        String histogram = histogram(round % 2 == 0 ? 1 : 1 + random.nextInt(1 << 30), valuesNs);
        assertThat(BucketEncoding.read(histogram).flatMap(BucketEncoding::write))
            .contains(histogram);
        parts.add(histogram);
      }
      assertAgrees(parts);
    }
  }

  @Test
  void encodesValuesExactlyAsTheirHistogram() {
    Random random = new Random(3);
    for (int count = 1; count < 2000; count += 97) {
      long[] valuesNs =
          random.doubles(count, 0, 33).mapToLong(bits -> (long) Math.pow(2, bits) - 1).toArray();

      assertThat(Histograms.encodeValues(valuesNs.clone())).contains(histogram(1, valuesNs));
    }
    assertThat(Histograms.encodeValues(new long[] {5, 1L << 40})).isEmpty();
  }

  @Test
  void readsTheFirstAndLastBucket() {
    String histogram = histogram(1, 0, (1L << 34) - 1);

    assertThat(BucketEncoding.read(histogram).map(BucketCounts::total)).contains(2L);
    assertAgrees(List.of(histogram));
  }

  @Test
  void mergesNoHistogramsIntoAnEmptyOne() {
    assertAgrees(List.of());
  }

  @Test
  void mergesHistogramsWithAValueInEveryBucket() {
    Random random = new Random(2);
    Histogram full = Histograms.create();
    for (int bucket = 0; bucket < BucketCounts.BUCKETS; bucket++) {
      full.recordValueWithCount(BucketCounts.highestNs(bucket), 1 + random.nextInt(1 << 24));
    }

    assertAgrees(List.of(Histograms.encode(full), Histograms.encode(full)));
  }

  @Test
  void decodesOtherLayoutsAndHugeCounts() {
    Histogram coarse = new Histogram(1, 1_000_000, 2);
    coarse.recordValue(123_456);
    for (String unusual :
        List.of(histogram(1, 5_000, 1L << 40), histogram(1L << 50, 7), Histograms.encode(coarse))) {
      assertThat(BucketEncoding.read(unusual)).isEmpty();
      assertAgrees(List.of(histogram(3, 1_000, 2_000_000), unusual));
    }
  }

  @Test
  void mergesCountsWhoseSumIsHuge() {
    assertAgrees(LongStream.range(0, 3).mapToObj(part -> histogram(1L << 40, 7, 900)).toList());
  }

  @Test
  void treatsDamageAsDecodingDoes() {
    byte[] intact = Base64.getDecoder().decode(histogram(300, 900, 40_000, 7_000_000));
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
    String histogram = Base64.getEncoder().encodeToString(encoded);
    assertThat(outcome(() -> Histograms.total(histogram)))
        .isEqualTo(outcome(() -> Histograms.decode(histogram).getTotalCount()));
  }

  private static String outcome(LongSupplier total) {
    try {
      return Long.toString(total.getAsLong());
    } catch (RuntimeException e) {
      return e.getClass().getName();
    }
  }

  private static void assertAgrees(List<String> parts) {
    Histogram all = Histograms.create();
    for (String part : parts) {
      Histogram decoded = Histograms.decode(part);
      all.add(decoded);
      assertThat(Histograms.total(part)).isEqualTo(decoded.getTotalCount());
      assertSamePercentiles(Histograms.percentilesNs(part), decoded);
      assertSameBuckets(part, decoded);
    }
    assertSamePercentiles(Histograms.percentilesNs(parts), all);
    assertThat(Histograms.merge(parts))
        .isEqualTo(new Histograms.Merged(Histograms.encode(all), all.getTotalCount()));
  }

  private static void assertSamePercentiles(DoubleToLongFunction actualNs, Histogram expected) {
    for (double percent : PERCENTS) {
      assertThat(actualNs.applyAsLong(percent)).isEqualTo(expected.getValueAtPercentile(percent));
    }
  }

  private static void assertSameBuckets(String histogram, Histogram decoded) {
    List<List<Long>> expected = new ArrayList<>();
    for (HistogramIterationValue bucket : decoded.recordedValues()) {
      expected.add(List.of(bucket.getValueIteratedTo(), bucket.getCountAtValueIteratedTo()));
    }
    List<List<Long>> actual = new ArrayList<>();
    Histograms.forEachBucket(histogram, (ns, count) -> actual.add(List.of(ns, count)));
    assertThat(actual).isEqualTo(expected);
  }

  private static String histogram(long times, long... valuesNs) {
    Histogram histogram = Histograms.create();
    Arrays.stream(valuesNs).forEach(valueNs -> histogram.recordValueWithCount(valueNs, times));
    return Histograms.encode(histogram);
  }
}
