package org.etcdbench.core.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.Scenarios;
import org.junit.jupiter.api.Test;

/** Tests the distributions of key popularity and value length. */
class KeyChoiceTest {
  private static final int KEYS = 1000;
  private static final int REQUESTS = 50_000;

  private static Keys keys(KeyOrder order) {
    return new Keys("", Scenarios.data(8, 10, KEYS, order, 7));
  }

  @Test
  void aFifthOfTheKeysGetsFourFifthsOfTheRequests() {
    Keys hot = keys(KeyOrder.HOT);
    long often = LongStream.range(0, REQUESTS).filter(i -> hot.numberFor(i) < KEYS / 5).count();

    assertThat(often / (double) REQUESTS).isBetween(0.79, 0.81);
    assertThat(LongStream.range(0, REQUESTS).map(hot::numberFor).distinct().count())
        .isGreaterThan(KEYS * 99 / 100);
  }

  @Test
  void whatWasWrittenLastIsReadMost() {
    Keys latest = keys(KeyOrder.LATEST);
    Keys written = keys(KeyOrder.SEQUENTIAL);
    Map<Long, Long> ages = new TreeMap<>();
    for (long i = KEYS; i < REQUESTS; i++) {
      long age = Math.floorMod(written.numberFor(i) - latest.numberFor(i), KEYS);
      ages.merge(age, 1L, Long::sum);
    }

    assertThat(ages.get(1L)).isGreaterThan(ages.get(2L)).isGreaterThan(REQUESTS / 20);
    assertThat(ages.get(2L)).isGreaterThan(ages.get(20L));
  }

  @Test
  void valuesAreAsOftenShortAsLong() {
    Values values =
        new Values(new Data(8, 64 * 1024, KEYS, KeyOrder.SEQUENTIAL, 7, 1024, null, null, null));
    int[] octaves = new int[7];
    for (long i = 0; i < REQUESTS; i++) {
      int length = values.newBuffer(i).length;
      assertThat(length).isBetween(1024, 64 * 1024);
      octaves[31 - Integer.numberOfLeadingZeros(length / 1024)]++;
    }

    // The 16 lengths span 6 octaves; only the longest falls in the seventh.
    assertThat(octaves[0]).isBetween(REQUESTS / 10, REQUESTS / 4);
    assertThat(octaves[5]).isBetween(REQUESTS / 10, REQUESTS / 4);
    assertThat(octaves[6]).isPositive();
  }
}
