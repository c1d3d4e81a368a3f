package org.etcdbench.core.driver.http2;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What the answer to a range says of the next page: whether there is one, behind which key, and at
 * which revision. Values are passed over, so that a page of any size takes no memory.
 */
public final class PageEnd {
  // RangeResponse
  private static final int HEADER = 1;
  private static final int KVS = 2;
  private static final int MORE = 3;

  private static final int HEADER_REVISION = 3;
  private static final int PAIR_KEY = 1;

  /** More than a header has, or a pair before its key and of the longest prefix. */
  private static final int SPARE_BYTES = 256;

  private final ByteBuf header = Unpooled.buffer(SPARE_BYTES, SPARE_BYTES);
  private final ByteBuf lastPair;
  private boolean more;

  /** For one answer, with keys of about this length. */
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

  /** Whether keys were left out. */
  public boolean more() {
    return more;
  }

  /** The member's revision when it answered; empty if it does not say. */
  public OptionalLong revision() {
    return find(header, HEADER_REVISION).stream().mapToLong(MessageReader::number).findFirst();
  }

  /** The first key that can follow the last one of this page; empty if it has none. */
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
