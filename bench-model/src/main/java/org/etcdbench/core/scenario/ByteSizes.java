package org.etcdbench.core.scenario;

import java.util.stream.LongStream;

/** Formats and parses byte counts in B, KiB, MiB and GiB. */
public final class ByteSizes {
  private static final long STEP = 1024;
  private static final long KIB = STEP;
  private static final long MIB = KIB * STEP;
  private static final long GIB = MIB * STEP;

  private ByteSizes() {}

  /** Formats a size without rounding, such as {@code 1536MiB}, for {@link #parse} to read. */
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
   * Parses a size such as {@code 512MiB}. A plain number means bytes.
   *
   * @throws IllegalArgumentException if the text is not a size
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
