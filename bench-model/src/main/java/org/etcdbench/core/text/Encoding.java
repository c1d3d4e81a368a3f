package org.etcdbench.core.text;

import java.io.IOException;
import java.io.PushbackInputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.regex.Pattern;

/** The supported encodings: UTF-8, and UTF-16 with a byte order mark. */
final class Encoding {
  /** Reaches the signature of a tar archive. */
  static final int PROBE_BYTES = 262;

  private static final String UTF_8_MARK = "efbbbf";

  /** ASCII text in 16 or 32 bits per character, which would pass as UTF-8 with NULs. */
  private static final Pattern WIDE = Pattern.compile("(?:..)*?(?:[2-7].(?:00|000000)){8}");

  private Encoding() {}

  /**
   * Returns the charset that decodes the rest of the stream.
   *
   * @param otherFormats patterns of the first bytes in hexadecimal, and the message for each
   * @throws NoTextException for one of these formats, or an unsupported encoding
   */
  static Charset of(PushbackInputStream in, Map<String, String> otherFormats) throws IOException {
    String start = start(in);
    for (Map.Entry<String, String> format : otherFormats.entrySet()) {
      if (start.matches(format.getKey() + ".*")) {
        throw new NoTextException(format.getValue());
      }
    }
    // the mark of UTF-32LE begins with that of UTF-16LE
    if (start.startsWith("fffe0000") || start.startsWith("0000feff")) {
      throw new NoTextException("is UTF-32 text; save it as UTF-8");
    }
    if (start.startsWith("fffe") || start.startsWith("feff")) {
      return StandardCharsets.UTF_16;
    }
    if (WIDE.matcher(start).lookingAt()) {
      throw new NoTextException(
          "is UTF-16 or UTF-32 text without a byte order mark; save it as UTF-8");
    }
    // Java consumes the mark of UTF-16, but not that of UTF-8
    if (start.startsWith(UTF_8_MARK)) {
      in.skipNBytes(UTF_8_MARK.length() / 2);
    }
    return StandardCharsets.UTF_8;
  }

  /** Returns the first bytes in hexadecimal, without consuming them. */
  static String start(PushbackInputStream in) throws IOException {
    byte[] first = in.readNBytes(PROBE_BYTES);
    in.unread(first);
    return HexFormat.of().formatHex(first);
  }
}
