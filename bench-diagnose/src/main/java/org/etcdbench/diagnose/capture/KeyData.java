package org.etcdbench.diagnose.capture;

import java.util.Optional;

/**
 * Approximates a key set with one key size and one value size, as a workload requires.
 *
 * @param keySizeBytes large enough for {@code keySpace} distinct keys
 * @param keySpace the number of keys, at least 1
 * @param valueSizeBytes the mean, which preserves the total bytes written
 */
record KeyData(long keySizeBytes, long keySpace, long valueSizeBytes) {
  /** With fewer writes than this, sampled values give a better size estimate. */
  private static final int MIN_WRITES = 30;

  /** A byte of a key is one of 62 letters and digits. */
  private static final int LETTERS = 62;

  private static final long MAX_KEY_BYTES = 32_768;
  private static final long MAX_VALUE_BYTES = 1_500_000;

  /** The default size if no value was seen, for example because the keys were deleted. */
  private static final long DEFAULT_VALUE_BYTES = 256;

  static KeyData of(KeySet set) {
    long keySpace = Math.max(1, Math.max(set.keys(), set.created()));
    // Doubled, because a create/delete workload needs separate numbers for new keys.
    long needed = (long) Math.ceil(Math.log(2.0 * keySpace) / Math.log(LETTERS));
    Optional<ValueSizes> sampled = set.sampled();
    boolean byWrites = set.written() >= MIN_WRITES || (set.written() > 0 && sampled.isEmpty());
    double valueSize =
        byWrites
            ? (double) set.writtenBytes() / set.written()
            : sampled.map(ValueSizes::mean).orElse((double) DEFAULT_VALUE_BYTES);
    return new KeyData(
        Math.min(MAX_KEY_BYTES, Math.max(needed, Math.round(set.keySizeBytes()))),
        keySpace,
        Math.min(MAX_VALUE_BYTES, Math.round(valueSize)));
  }
}
