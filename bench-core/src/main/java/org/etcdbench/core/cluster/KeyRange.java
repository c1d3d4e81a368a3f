package org.etcdbench.core.cluster;

import com.google.protobuf.ByteString;

/**
 * A range of keys in byte order.
 *
 * @param from inclusive
 * @param to exclusive
 */
record KeyRange(ByteString from, ByteString to) {
  private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);
  private static final byte MAX_BYTE = (byte) 0xFF;

  /** Returns the range of all keys with this prefix. */
  static KeyRange under(ByteString prefix) {
    return new KeyRange(prefix, prefixEnd(prefix));
  }

  /** Returns the exclusive end of a prefix range. In etcd, a zero byte means no upper bound. */
  static ByteString prefixEnd(ByteString prefix) {
    int last = prefix.size() - 1;
    while (last >= 0 && prefix.byteAt(last) == MAX_BYTE) {
      last--;
    }
    if (last < 0) {
      return ZERO;
    }
    byte[] end = prefix.substring(0, last + 1).toByteArray();
    end[last]++;
    return ByteString.copyFrom(end);
  }

  /** The key right after this one. */
  static ByteString after(ByteString key) {
    return key.concat(ZERO);
  }

  boolean empty() {
    return from.equals(to);
  }
}
