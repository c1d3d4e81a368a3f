package org.etcdbench.core.internal;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.io.UnsupportedEncodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.zip.GZIPInputStream;

/** Decompresses and decodes an input according to its first bytes. */
public final class TextStream {
  private static final int BUFFER_BYTES = 64 << 10;

  /** A tar archive has "ustar" at this offset. */
  private static final int TAR_OFFSET = 257;

  private static final String TAR = "7573746172";
  private static final int PROBE_BYTES = TAR_OFFSET + 5;
  private static final String GZIP = "1f8b";

  /** Signatures in hexadecimal, and what to do with such a file. */
  private static final Map<String, String> UNSUPPORTED =
      Map.of(
          "4c504b5348485248", "is a binary systemd journal; pipe it through journalctl --file FILE",
          "28b52ffd", "is compressed with zstd; pipe it through zstdcat",
          "fd377a585a", "is compressed with xz; pipe it through xzcat",
          "425a6839", "is compressed with bzip2; pipe it through bzcat",
          "504b0304", "is a ZIP archive; pass it to diagnose, or unpack it");

  private TextStream() {}

  /**
   * Opens the text.
   *
   * @throws UnsupportedEncodingException with advice, for a binary format
   */
  public static Reader open(InputStream in) throws IOException {
    PushbackInputStream bytes = new PushbackInputStream(decompressed(in), PROBE_BYTES);
    String start = start(bytes);
    if (start.startsWith(TAR, 2 * TAR_OFFSET)) {
      throw new UnsupportedEncodingException("is a tar archive; pass it to diagnose, or unpack it");
    }
    for (Map.Entry<String, String> kind : UNSUPPORTED.entrySet()) {
      if (start.startsWith(kind.getKey())) {
        throw new UnsupportedEncodingException(kind.getValue());
      }
    }
    return new InputStreamReader(bytes, charset(start));
  }

  /** The content of gzip data, or the bytes themselves if they are none. */
  public static InputStream decompressed(InputStream in) throws IOException {
    PushbackInputStream bytes = new PushbackInputStream(in, PROBE_BYTES);
    return start(bytes).startsWith(GZIP)
        ? new GZIPInputStream(new Continued(bytes), BUFFER_BYTES)
        : bytes;
  }

  private static String start(PushbackInputStream bytes) throws IOException {
    byte[] first = bytes.readNBytes(PROBE_BYTES);
    bytes.unread(first);
    return HexFormat.of().formatHex(first);
  }

  /** PowerShell redirects output as UTF-16. Without a byte order mark, every other byte is 0. */
  private static Charset charset(String start) {
    if (start.matches("fffe.*|(?!00)..00..00.*")) {
      return StandardCharsets.UTF_16LE;
    }
    return start.matches("feff.*|00(?!00)..00.*")
        ? StandardCharsets.UTF_16BE
        : StandardCharsets.UTF_8;
  }

  /** GZIPInputStream skips concatenated files when a pipe has no bytes ready (JDK-7036144). */
  private static final class Continued extends FilterInputStream {
    Continued(InputStream in) {
      super(in);
    }

    @Override
    public int available() {
      return 1;
    }
  }
}
