package org.etcdbench.core.driver.http2;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Extracts pagination state from a range response: the more flag, the last key and the revision.
 * Skips values, so memory use is independent of page size.
 */
public final class PageEnd {
  // Field numbers in RangeResponse and its nested messages
  private static final int HEADER = 1;
  private static final int KVS = 2;
  private static final int MORE = 3;

  private static final int HEADER_REVISION = 3;
  private static final int PAIR_KEY = 1;

  /** Enough for a response header, or for a key's field header and the longest prefix. */
  private static final int SPARE_BYTES = 256;

  private final ByteBuf header = Unpooled.buffer(SPARE_BYTES, SPARE_BYTES);
  private final ByteBuf lastPair;
  private boolean more;

  /** Creates the state for one response whose keys have about this length. */
  public PageEnd(int keyBytes) {
    this.lastPair = Unpooled.buffer(keyBytes + SPARE_BYTES, keyBytes + SPARE_BYTES);
  }

  void begins(long field) {
    if (field == KVS) {
      lastPair.clear();
    }
  }

  void content(long field, ByteBuf in, int at, int length) {
    if (field == HEADER || field == KVS) {
      ByteBuf kept = field == HEADER ? header : lastPair;
      kept.writeBytes(in, at, Math.min(length, kept.writableBytes()));
    }
  }

  void number(long field, long value) {
    more |= field == MORE && value != 0;
  }

  /** Whether another page follows. */
  public boolean more() {
    return more;
  }

  /** The revision in the response header, if present. */
  public OptionalLong revision() {
    return find(header, HEADER_REVISION).stream().mapToLong(MessageReader::number).findFirst();
  }

  /** The start key of the next page; empty if this page has no keys. */
  public Optional<byte[]> nextKey() {
    return find(lastPair, PAIR_KEY)
        .map(
            key ->
                Arrays.copyOf(
                    ByteBufUtil.getBytes(lastPair, key.contentAt(), key.length()),
                    key.length() + 1));
  }

  private static Optional<MessageReader> find(ByteBuf message, int field) {
    MessageReader reader = new MessageReader().over(message, 0, message.readableBytes());
    while (reader.next()) {
      if (reader.field() == field) {
        return Optional.of(reader);
      }
    }
    return Optional.empty();
  }
}
