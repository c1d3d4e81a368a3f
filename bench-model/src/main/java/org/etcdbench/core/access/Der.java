package org.etcdbench.core.access;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * An ASN.1 DER value (X.690). Supports only the subset that private keys use.
 *
 * @param content the bytes after the tag and length
 */
record Der(int tag, ByteBuffer content) {
  static final int INTEGER = 0x02;
  static final int OCTETS = 0x04;
  static final int SEQUENCE = 0x30;

  private static final int LONG_FORM = 0x80;

  static Der of(int tag, byte... content) {
    return new Der(tag, ByteBuffer.wrap(content));
  }

  static Der sequence(Der... values) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    for (Der value : values) {
      all.writeBytes(value.encoded());
    }
    return of(SEQUENCE, all.toByteArray());
  }

  /**
   * Parses the first value in the array.
   *
   * @throws IllegalArgumentException if the value is truncated
   */
  static Der parse(byte[] bytes) {
    return next(ByteBuffer.wrap(bytes));
  }

  private static Der next(ByteBuffer in) {
    try {
      int tag = Byte.toUnsignedInt(in.get());
      int first = Byte.toUnsignedInt(in.get());
      int length = first < LONG_FORM ? first : 0;
      for (int i = LONG_FORM; i < first; i++) {
        length = (length << Byte.SIZE) | Byte.toUnsignedInt(in.get());
      }
      Der value = new Der(tag, in.slice(in.position(), length));
      in.position(in.position() + length);
      return value;
    } catch (BufferUnderflowException | IndexOutOfBoundsException e) {
      throw new IllegalArgumentException("the data is truncated", e);
    }
  }

  /** Returns the elements of a constructed value. */
  List<Der> parts() {
    List<Der> parts = new ArrayList<>();
    for (ByteBuffer in = content.duplicate(); in.hasRemaining(); ) {
      parts.add(next(in));
    }
    return parts;
  }

  byte[] encoded() {
    int length = content.remaining();
    int digits =
        length < LONG_FORM ? 0 : Integer.BYTES - Integer.numberOfLeadingZeros(length) / Byte.SIZE;
    ByteBuffer out = ByteBuffer.allocate(2 + digits + length);
    out.put((byte) tag).put((byte) (digits == 0 ? length : LONG_FORM + digits));
    for (int i = digits - 1; i >= 0; i--) {
      out.put((byte) (length >> (i * Byte.SIZE)));
    }
    return out.put(content.duplicate()).array();
  }
}
