package org.etcdbench.core.driver.http2;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

/** Appends protobuf fields to a buffer. */
final class MessageWriter {
  private static final int LENGTH_DELIMITED = 2;

  private MessageWriter() {}

  /** Writes a zero-filled placeholder for a key and returns its offset. */
  static int emptyKey(ByteBuf out, int number, int length) {
    int at = field(out, number, length);
    out.writeZero(length);
    return at;
  }

  /** Embeds a message whose last {@code missing} bytes follow later, and returns its offset. */
  static int nested(ByteBuf out, int number, ByteBuf message, int missing) {
    int at = field(out, number, message.readableBytes() + missing);
    out.writeBytes(message);
    return at;
  }

  /** Embeds a message as field {@code inner} of a wrapper message, and returns its offset. */
  static int nested(ByteBuf out, int number, int inner, ByteBuf message, int missing) {
    ByteBuf around = Unpooled.buffer();
    int within = nested(around, inner, message, missing);
    return nested(out, number, around, missing) + within;
  }

  /** Writes the tag and length of a non-empty bytes field, and returns the content's offset. */
  static int field(ByteBuf out, int number, int length) {
    if (length > 0) {
      varint(out.writeByte((number << 3) | LENGTH_DELIMITED), length);
    }
    return out.writerIndex();
  }

  static void varint(ByteBuf out, long value) {
    long rest = value;
    while (rest >= 0x80) {
      out.writeByte((int) (rest & 0x7f) | 0x80);
      rest >>>= 7;
    }
    out.writeByte((int) rest);
  }
}
