package org.etcdbench.core.util;

import java.util.Arrays;

/** The exclusive end of a range of keys in byte order. */
public final class RangeEnd {
  private static final byte MAX_BYTE = (byte) 0xFF;

  private RangeEnd() {}

  /**
   * The lowest key above all that have this prefix. If there is none, this is a zero byte, which
   * etcd reads as no upper bound.
   */
  public static byte[] ofPrefix(byte[] prefix) {
    for (int last = prefix.length - 1; last >= 0; last--) {
      if (prefix[last] != MAX_BYTE) {
        byte[] end = Arrays.copyOf(prefix, last + 1);
        end[last]++;
        return end;
      }
    }
    return new byte[1];
  }
}
