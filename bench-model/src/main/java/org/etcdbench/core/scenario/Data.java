package org.etcdbench.core.scenario;

import java.util.Objects;
import java.util.Optional;
import org.etcdbench.core.util.Require;
import org.etcdbench.core.util.Units;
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
 * @param existing the keys to read in place of generated ones; null for generated keys
 * @param txnPuts the number of consecutive keys that each transaction writes without a comparison;
 *     null for other requests
 * @param stm the settings of an STM transaction; null for other requests
 */
public record Data(
    int keySizeBytes,
    int valueSizeBytes,
    long keySpace,
    KeyOrder keyOrder,
    long seed,
    @Nullable Integer leastValueBytes,
    @Nullable ExistingKeys existing,
    @Nullable Integer txnPuts,
    @Nullable Stm stm) {
  /** The longest key. */
  public static final int MAX_KEY_BYTES = 32 * 1024;

  /** etcd's own default limit of a request is 1.5 MiB. */
  public static final int MAX_VALUE_BYTES = 1_500_000;

  /** The largest {@code --max-request-bytes} that etcd recommends. */
  private static final long MAX_TXN_BYTES = 10L << 20;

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
    if (txnPuts != null) {
      checkTxnPuts(txnPuts, keySizeBytes + valueSizeBytes, keySpace);
    }
    if (stm != null) {
      checkStm(stm, keySizeBytes + valueSizeBytes, keySpace);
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

  private static void checkTxnPuts(int puts, long pairBytes, long keySpace) {
    Require.atLeast("txn-puts", puts, 1);
    if (puts > keySpace) {
      throw new IllegalArgumentException(
          "txn-puts must not exceed key-space, because a transaction can write each key only once, got: "
              + puts
              + " with key-space "
              + keySpace);
    }
    checkTxnBytes(puts, pairBytes);
  }

  private static void checkStm(Stm stm, long pairBytes, long keySpace) {
    if (stm.keys() > keySpace) {
      throw new IllegalArgumentException(
          "stm-keys must not exceed key-space, got: " + stm.keys() + " with key-space " + keySpace);
    }
    checkTxnBytes(stm.writes(), pairBytes);
  }

  private static void checkTxnBytes(int puts, long pairBytes) {
    if (puts * pairBytes > MAX_TXN_BYTES) {
      throw new IllegalArgumentException(
          "a transaction of " + puts + " puts would be larger than " + Units.bytes(MAX_TXN_BYTES));
    }
  }

  /** The keys of an existing cluster that are read; empty for generated keys. */
  public Optional<ExistingKeys> existingKeys() {
    return Optional.ofNullable(existing);
  }

  /** The number of keys that one writing request writes. */
  public int keysPerWrite() {
    if (stm != null) {
      return stm.keyChanges();
    }
    return txnPuts == null ? 1 : txnPuts;
  }

  /** Returns a copy with another number of keys. */
  Data withKeySpace(long keys) {
    return new Data(
        keySizeBytes,
        valueSizeBytes,
        keys,
        keyOrder,
        seed,
        leastValueBytes,
        existing,
        txnPuts,
        stm);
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
    int keysPerRequest = stm == null ? keysPerWrite() : stm.keys();
    return withKeySpace(Math.min(keySpace, Math.max(fitting, keysPerRequest)));
  }
}
