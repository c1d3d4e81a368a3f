package org.etcdbench.core.workload;

import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.util.SplitMix64;

/**
 * Generates values by copying from a pool of random bytes, at an offset derived from the seed and
 * request index. Consecutive values thus differ and do not compress. A size range is covered by a
 * few equally likely lengths in geometric progression. Immutable.
 */
public final class Values {
  /** Number of pool offsets, large enough that consecutive values rarely overlap. */
  private static final int OFFSETS = 1 << 20;

  /** Number of distinct value lengths. Kept small, as each needs a buffer per client. */
  private static final int LENGTHS = 16;

  private final byte[] pool;
  private final int[] lengths;
  private final long seed;

  public Values(Data data) {
    this.lengths = lengths(data);
    this.seed = ~data.seed();
    this.pool = new byte[OFFSETS + data.valueSizeBytes()];
    new SplittableRandom(data.seed()).nextBytes(pool);
  }

  private static int[] lengths(Data data) {
    Integer least = data.leastValueBytes();
    if (least == null) {
      return new int[] {data.valueSizeBytes()};
    }
    double factor = (double) data.valueSizeBytes() / least;
    return IntStream.range(0, LENGTHS)
        .map(i -> (int) Math.round(least * Math.pow(factor, i / (LENGTHS - 1.0))))
        .toArray();
  }

  /** Bytes of the longest value. */
  public int lengthBytes() {
    return lengths[lengths.length - 1];
  }

  int lengths() {
    return lengths.length;
  }

  /** Returns the index into {@code lengths} for a request. */
  int lengthAt(long requestIndex) {
    return lengths.length == 1 ? 0 : (int) SplitMix64.below(lengths.length, seed + 1, requestIndex);
  }

  /** A buffer for the value of the request with this index. */
  public byte[] newBuffer(long requestIndex) {
    return new byte[lengths[lengthAt(requestIndex)]];
  }

  /** Fills the buffer with the value of the request with this index. */
  public void write(long requestIndex, byte[] value) {
    int offset = (int) SplitMix64.below(OFFSETS, seed, requestIndex);
    System.arraycopy(pool, offset, value, 0, value.length);
  }
}
