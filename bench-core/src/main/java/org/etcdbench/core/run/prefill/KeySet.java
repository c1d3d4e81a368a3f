package org.etcdbench.core.run.prefill;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.workload.Keys;
import org.etcdbench.core.workload.Values;
import org.etcdbench.core.workload.Workload;

/**
 * Numbered keys and their values.
 *
 * @param backlog whether they must be the last revisions of the database, one for each key
 */
public record KeySet(Keys keys, Values values, Data data, boolean backlog) {
  /** Multiples of this fraction are spread most evenly. */
  private static final double GOLDEN_FRACTION = 0.6180339887;

  /** Returns the keys that a workload expects to exist. */
  static KeySet of(Workload workload) {
    return new KeySet(workload.keys(), workload.values(), workload.data(), false);
  }

  /** Keys that no request of a load uses. */
  public static KeySet of(String prefix, int digits, int valueSizeBytes, long count) {
    Data data =
        new Data(digits, valueSizeBytes, count, KeyOrder.SEQUENTIAL, 1, null, null, null, null);
    return new KeySet(new Keys(prefix, data), new Values(data), data, false);
  }

  public KeySet asBacklog() {
    return new KeySet(keys, values, data, true);
  }

  /**
   * Whether the set stands for a store that grew through use. It is then written to the running
   * members one key at a time, in scattered order. Sorted or restored keys lie together in memory,
   * and etcd counts them about three times as fast, which it does for every list.
   */
  boolean grown() {
    return data.existing() != null;
  }

  /** Whether each key is written with a request of its own. */
  boolean singly() {
    return backlog || grown();
  }

  /** Maps a position in the order of writing to the number of a key, one to one. */
  LongUnaryOperator order() {
    if (!grown()) {
      return LongUnaryOperator.identity();
    }
    BigInteger count = BigInteger.valueOf(data.keySpace());
    BigInteger step =
        Stream.iterate(
                BigInteger.valueOf(Math.round(data.keySpace() * GOLDEN_FRACTION)),
                next -> next.add(BigInteger.ONE))
            .filter(candidate -> candidate.gcd(count).equals(BigInteger.ONE))
            .findFirst()
            .orElseThrow();
    return position -> BigInteger.valueOf(position).multiply(step).mod(count).longValue();
  }

  /** The mean size of a key with its value. */
  double pairBytes() {
    return keys.lengthBytes() + data.meanValueBytes();
  }

  double bytes() {
    return data.keySpace() * pairBytes();
  }

  byte[] value(long number) {
    byte[] value = values.newBuffer(number);
    values.write(number, value);
    return value;
  }

  /** Returns a cache key for this set. The last key identifies the radix of the key digits. */
  String describe() {
    return new String(keys.key(data.keySpace() - 1), StandardCharsets.UTF_8)
        + "*"
        + data.keySpace()
        + "="
        + data.valueSizes()
        + "@"
        + data.seed()
        + (backlog ? " backlog" : "");
  }
}
