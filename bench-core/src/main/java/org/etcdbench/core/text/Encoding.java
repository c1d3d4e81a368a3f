package org.etcdbench.core.text;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** Detects a text's encoding from its first bytes and decodes it. */
final class Encoding {
  /** Byte-order marks, longest first, because the UTF-32LE mark starts with the UTF-16LE one. */
  private static final List<Signature> MARKS =
      List.of(
          new Signature("fffe0000", "UTF-32LE"),
          new Signature("0000feff", "UTF-32BE"),
          new Signature("efbbbf", "UTF-8"),
          new Signature("fffe", "UTF-16LE"),
          new Signature("feff", "UTF-16BE"));

  /** Signatures of binary formats that users often supply by mistake. */
  private static final List<Signature> BINARY_FORMATS =
      List.of(
          new Signature(
              "504b0304",
              "is a workbook or another ZIP archive, not text; save spreadsheets as CSV"),
          new Signature(
              "d0cf11e0",
              "is a legacy Microsoft Office document, not text; save spreadsheets as CSV"),
          new Signature("1f8b", "is compressed; decompress it first, for example with gunzip"),
          new Signature("25504446", "is a PDF, not text"));

  /** The length of the longest file signature. */
  static final int MAX_SIGNATURE_BYTES = 4;

  private Encoding() {}

  /** A file signature in hexadecimal, with its charset name or error message. */
  private record Signature(String hex, String meaning) {
    static Optional<Signature> of(byte[] bytes, List<Signature> known) {
      String first =
          HexFormat.of().formatHex(bytes, 0, Math.min(MAX_SIGNATURE_BYTES, bytes.length));
      return known.stream().filter(start -> first.startsWith(start.hex())).findFirst();
    }
  }

  /**
   * Decodes bytes in the detected encoding.
   *
   * @throws NoTextException naming the binary format or the first undecodable line
   */
  static String decode(byte[] bytes) throws NoTextException {
    Optional<Signature> foreign = Signature.of(bytes, BINARY_FORMATS);
    if (foreign.isPresent()) {
      throw new NoTextException(foreign.get().meaning());
    }
    Optional<Signature> mark = Signature.of(bytes, MARKS);
    return mark.isPresent()
        ? decode(bytes, mark.get().hex().length() / 2, Charset.forName(mark.get().meaning()))
        : decode(bytes, 0, unmarked(bytes));
  }

  /** Returns whether the first bytes are consistent with UTF-8 without a byte-order mark. */
  static boolean isPlain(byte[] first) {
    return Signature.of(first, BINARY_FORMATS).isEmpty()
        && Signature.of(first, MARKS).isEmpty()
        && unmarked(first).equals(StandardCharsets.UTF_8);
  }

  /** Detects unmarked UTF-16 by a zero byte, assuming the first character is below U+0100. */
  private static Charset unmarked(byte[] bytes) {
    if (bytes.length % 2 != 0 || bytes.length == 0 || (bytes[0] == 0) == (bytes[1] == 0)) {
      return StandardCharsets.UTF_8;
    }
    return bytes[0] == 0 ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE;
  }

  private static String decode(byte[] bytes, int start, Charset charset) throws NoTextException {
    ByteBuffer in = ByteBuffer.wrap(bytes, start, bytes.length - start);
    CharsetDecoder decoder = charset.newDecoder();
    CharBuffer out = CharBuffer.allocate(bytes.length - start);
    CoderResult result = decoder.decode(in, out, true);
    out.flip();
    try {
      if (result.isError()) {
        result.throwException();
      }
    } catch (CharacterCodingException e) {
      long line = out.chars().filter(c -> c == '\n').count() + 1;
      throw new NoTextException(
          "is not "
              + charset
              + " text: line "
              + line
              + " contains a character in a different encoding; save it as UTF-8");
    }
    String text = out.toString();
    if (text.indexOf('\0') >= 0) {
      throw new NoTextException("is not text: it contains NUL bytes");
    }
    return text;
  }
}
