package org.etcdbench.core.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class QuantitiesTest {
  @ParameterizedTest
  @CsvSource({
    "256, 256",
    "256B, 256",
    "4Ki, 4096",
    "4 KiB, 4096",
    "4kib, 4096",
    "1.5Gi, 1610612736",
    "8GB, 8000000000",
    "2M, 2000000",
    "1k, 1000",
    "10_000, 10000"
  })
  void readsBinaryAndDecimalUnits(String text, long bytes) {
    assertThat(Quantities.bytes(text)).hasValue(bytes);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "GiB", "500m", "1.5", "0.1KiB", "4 iB", "1e3", "999999999999999999TiB"})
  void refusesWhatIsNotAWholeNumberOfBytes(String text) {
    assertThat(Quantities.bytes(text)).isEmpty();
  }

  @Test
  void readsBackEveryExactSize() {
    new SplittableRandom(1)
        .longs(1000, 0, 1L << 20)
        .forEach(
            number -> {
              long bytes = number << (number % 21);
              assertThat(Quantities.bytes(ByteSizes.exact(bytes))).hasValue(bytes);
            });
  }
}
