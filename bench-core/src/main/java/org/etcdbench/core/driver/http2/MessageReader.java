package org.etcdbench.core.driver.http2;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

/** Iterates over the fields of a fully buffered protobuf message. Reusable, to avoid allocation. */
final class MessageReader {
  private static final int VARINT = 0;
  private static final int FIXED64 = 1;
  private static final int LENGTH_DELIMITED = 2;
  private static final int FIXED32 = 5;
  private static final int MAX_VARINT_BITS = 63;

  private ByteBuf in = Unpooled.EMPTY_BUFFER;
  private int at;
  private int end;
  private int field;
  private long number;
  private int contentAt;
  private boolean malformed;

  /** Resets the reader to the message in the given buffer range. */
  MessageReader over(ByteBuf buffer, int from, int length) {
    in = buffer;
    at = from;
    end = from + length;
    malformed = false;
    return this;
  }

  /** Advances to the next field; returns false at the end or on malformed input. */
  boolean next() {
    if (at >= end) {
      return false;
    }
    long tag = varint();
    field = (int) (tag >>> 3);
    contentAt = at;
    switch ((int) (tag & 7)) {
      case VARINT -> number = varint();
      case LENGTH_DELIMITED -> {
        number = varint();
        contentAt = at;
        skip(number);
      }
      case FIXED64 -> skip(Long.BYTES);
      case FIXED32 -> skip(Integer.BYTES);
      default -> malformed = true;
    }
    return !malformed;
  }

  private void skip(long bytes) {
    malformed |= bytes < 0 || bytes > end - at;
    at = malformed ? end : at + (int) bytes;
  }

  private long varint() {
    long value = 0;
    for (int bits = 0; bits <= MAX_VARINT_BITS && at < end; bits += 7) {
      byte b = in.getByte(at++);
      value |= (long) (b & 0x7f) << bits;
      if (b >= 0) {
        return value;
      }
    }
    malformed = true;
    return 0;
  }

  int field() {
    return field;
  }

  /** The value of a varint field, or the length of a length-delimited field. */
  long number() {
    return number;
  }

  /** The offset of the current field's content. */
  int contentAt() {
    return contentAt;
  }

  int length() {
    return (int) number;
  }

  /** Whether the input was not valid protobuf. */
  boolean malformed() {
    return malformed;
  }
}
