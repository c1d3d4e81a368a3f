package org.etcdbench.core.scenario;

import java.util.stream.LongStream;
import org.etcdbench.core.internal.Units;

/**
 * Numbers of bytes as text: a number and one of {@code B}, {@code KiB}, {@code MiB}, {@code GiB}.
 */
public final class ByteSizes {
  private static final long STEP = 1024;
  private static final long KIB = STEP;
  private static final long MIB = KIB * STEP;
  private static final long GIB = MIB * STEP;

  private ByteSizes() {}

  /** In the largest unit of which there is at least one, with one decimal; rounded. */
  public static String format(long bytes) {
    return Units.bytes(bytes);
  }

  /** In the largest unit that divides it, so that {@link #parse} reads it back: {@code 1536MiB}. */
  public static String exact(long bytes) {
    long unit =
        bytes == 0
            ? 1
            : LongStream.of(GIB, MIB, KIB, 1)
                .filter(one -> bytes % one == 0)
                .findFirst()
                .orElseThrow();
    return bytes / unit + (unit == GIB ? "GiB" : unit == MIB ? "MiB" : unit == KIB ? "KiB" : "B");
  }

  /**
   * Reads what a user wrote, like {@code 512MiB}; a number alone is bytes.
   *
   * @throws IllegalArgumentException if it is no number of bytes
   */
  public static long parse(String text) {
    long bytes = Quantities.unambiguousBytes(text).orElse(-1);
    if (bytes < 0) {
      throw new IllegalArgumentException(
          "must be a number of bytes like 256, 64KiB, 512MiB or 2GiB, got: '" + text + "'");
    }
    return bytes;
  }
}
