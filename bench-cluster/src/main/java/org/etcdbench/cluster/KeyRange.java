package org.etcdbench.cluster;

import com.google.protobuf.ByteString;
import org.etcdbench.core.scenario.ExistingKeys;
import org.etcdbench.core.util.RangeEnd;

/**
 * A range of keys in byte order.
 *
 * @param from inclusive
 * @param to exclusive
 */
record KeyRange(ByteString from, ByteString to) {
  private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

  /** Returns the range as a request states it, with an empty end for one key. */
  static KeyRange of(ExistingKeys keys) {
    return new KeyRange(ByteString.copyFromUtf8(keys.from()), ByteString.copyFrom(keys.rangeEnd()));
  }

  /** Returns the range of all keys with this prefix. */
  static KeyRange under(ByteString prefix) {
    return new KeyRange(prefix, prefixEnd(prefix));
  }

  /** Returns the exclusive end of a prefix range. In etcd, a zero byte means no upper bound. */
  static ByteString prefixEnd(ByteString prefix) {
    return ByteString.copyFrom(RangeEnd.ofPrefix(prefix.toByteArray()));
  }

  /** The key right after this one. */
  static ByteString after(ByteString key) {
    return key.concat(ZERO);
  }

  boolean empty() {
    return from.equals(to);
  }
}
