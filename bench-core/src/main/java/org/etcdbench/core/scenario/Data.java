package org.etcdbench.core.scenario;

import java.util.Objects;
import org.etcdbench.core.internal.Require;
import org.jspecify.annotations.Nullable;

/**
 * The keys and values of a scenario.
 *
 * @param keySizeBytes key length, excluding the prefix used on an existing cluster
 * @param valueSizeBytes the fixed or maximum value length
 * @param keySpace number of distinct keys
 * @param keyOrder the order in which requests access keys
 * @param seed the random seed for keys and values
 * @param leastValueBytes the minimum of log-uniformly distributed value lengths; null for a fixed
 *     length
 */
public record Data(
    int keySizeBytes,
    int valueSizeBytes,
    long keySpace,
    KeyOrder keyOrder,
    long seed,
    @Nullable Integer leastValueBytes) {
  /** The longest key. */
  public static final int MAX_KEY_BYTES = 32 * 1024;

  /** etcd's own default limit of a request is 1.5 MiB. */
  public static final int MAX_VALUE_BYTES = 1_500_000;

  /** Keys encode their index with at most 62 alphanumeric digits. */
  private static final int MAX_RADIX = 62;

  /** Checks the bounds, and that the key space fits in the key size. */
  public Data {
    Objects.requireNonNull(keyOrder, "keyOrder is null");
    Require.inRange("key-size", keySizeBytes, 1, MAX_KEY_BYTES);
    Require.inRange("value-size", valueSizeBytes, 0, MAX_VALUE_BYTES);
    Require.atLeast("key-space", keySpace, 1);
    if (leastValueBytes != null) {
      Require.inRange("the smallest value-size", leastValueBytes, 1, valueSizeBytes);
    }
    double largest = Math.pow(MAX_RADIX, keySizeBytes);
    if (keySpace > largest) {
      throw new IllegalArgumentException(
          "key-space "
              + keySpace
              + " does not fit in key-size "
              + keySizeBytes
              + ", which allows at most "
              + (long) largest
              + " keys");
    }
  }

  /** Creates settings with a fixed value size. */
  public Data(int keySizeBytes, int valueSizeBytes, long keySpace, KeyOrder keyOrder, long seed) {
    this(keySizeBytes, valueSizeBytes, keySpace, keyOrder, seed, null);
  }

  /** The length of values, as tables have it: {@code 256}, {@code 1024..65536}. */
  public String valueSizes() {
    return (leastValueBytes == null ? "" : leastValueBytes + "..") + valueSizeBytes;
  }

  /** Bytes of the shortest value. */
  public int shortestValueBytes() {
    return leastValueBytes == null ? valueSizeBytes : leastValueBytes;
  }

  /** Returns the mean value size, which is approximate for a range of sizes. */
  public double meanValueBytes() {
    double least = shortestValueBytes();
    return least == valueSizeBytes
        ? least
        : (valueSizeBytes - least) / Math.log(valueSizeBytes / least);
  }

  /** Returns a copy with the key space cut to fit {@code bytes}, but not below the minimum. */
  Data cutTo(long bytes, long minKeys) {
    long fitting = Math.max(minKeys, (long) (bytes / (keySizeBytes + meanValueBytes())));
    return new Data(
        keySizeBytes, valueSizeBytes, Math.min(keySpace, fitting), keyOrder, seed, leastValueBytes);
  }
}
