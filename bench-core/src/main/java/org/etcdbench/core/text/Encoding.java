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
  private static final List<Start> MARKS =
      List.of(
          new Start("fffe0000", "UTF-32LE"),
          new Start("0000feff", "UTF-32BE"),
          new Start("efbbbf", "UTF-8"),
          new Start("fffe", "UTF-16LE"),
          new Start("feff", "UTF-16BE"));

  /** Signatures of binary formats that users often supply by mistake. */
  private static final List<Start> FOREIGN =
      List.of(
          new Start(
              "504b0304",
              "is a workbook or another ZIP archive, not text; save spreadsheets as CSV"),
          new Start(
              "d0cf11e0",
              "is a legacy Microsoft Office document, not text; save spreadsheets as CSV"),
          new Start("1f8b", "is compressed; decompress it first, for example with gunzip"),
          new Start("25504446", "is a PDF, not text"));

  /** The length of the longest file signature. */
  static final int LONGEST_START = 4;

  private Encoding() {}

  /** A file signature in hexadecimal, with its charset name or error message. */
  private record Start(String hex, String tells) {
    static Optional<Start> of(byte[] bytes, List<Start> known) {
      String first = HexFormat.of().formatHex(bytes, 0, Math.min(LONGEST_START, bytes.length));
      return known.stream().filter(start -> first.startsWith(start.hex())).findFirst();
    }
  }

  /**
   * Decodes bytes in the detected encoding.
   *
   * @throws NoTextException naming the binary format or the first undecodable line
   */
  static String decode(byte[] bytes) throws NoTextException {
    Optional<Start> foreign = Start.of(bytes, FOREIGN);
    if (foreign.isPresent()) {
      throw new NoTextException(foreign.get().tells());
    }
    Optional<Start> mark = Start.of(bytes, MARKS);
    return mark.isPresent()
        ? decode(bytes, mark.get().hex().length() / 2, Charset.forName(mark.get().tells()))
        : decode(bytes, 0, unmarked(bytes));
  }

  /** Returns whether the first bytes are consistent with UTF-8 without a byte-order mark. */
  static boolean isPlain(byte[] first) {
    return Start.of(first, FOREIGN).isEmpty()
        && Start.of(first, MARKS).isEmpty()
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
