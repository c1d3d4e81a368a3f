package org.etcdbench.core.text;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.util.Map;
import java.util.zip.GZIPInputStream;

/** Reads text of any length, such as a log, which may be compressed with gzip. */
public final class TextStream {
  private static final int BUFFER_BYTES = 64 << 10;
  private static final String GZIP = "1f8b";

  /** A tar archive has "ustar" at offset 257. */
  private static final Map<String, String> PACKED_FORMATS =
      Map.of(
          "4c504b5348485248", "is a binary systemd journal; pipe it through journalctl --file FILE",
          "28b52ffd", "is compressed with zstd; pipe it through zstdcat",
          "fd377a585a", "is compressed with xz; pipe it through xzcat",
          "425a6839", "is compressed with bzip2; pipe it through bzcat",
          "504b0304", "is a ZIP archive; pass it to diagnose, or unpack it",
          "(..){257}7573746172", "is a tar archive; pass it to diagnose, or unpack it");

  private TextStream() {}

  /**
   * Opens the text. An invalid byte is read as U+FFFD, because a crash can cut a character.
   *
   * @throws NoTextException for a binary format or an unsupported encoding
   */
  public static Reader open(InputStream in) throws IOException {
    PushbackInputStream bytes = new PushbackInputStream(decompressed(in), Encoding.PROBE_BYTES);
    return new InputStreamReader(bytes, Encoding.of(bytes, PACKED_FORMATS));
  }

  /** The content of gzip data, or the bytes themselves if they are none. */
  public static InputStream decompressed(InputStream in) throws IOException {
    PushbackInputStream bytes = new PushbackInputStream(in, Encoding.PROBE_BYTES);
    return Encoding.start(bytes).startsWith(GZIP)
        ? new GZIPInputStream(new Continued(bytes), BUFFER_BYTES)
        : bytes;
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
