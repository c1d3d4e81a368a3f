package org.etcdbench.core.text;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Reads text files as people, editors and spreadsheets save them. Stateless. */
public final class TextFile {
  private static final int KIB = 1 << 10;
  private static final int MIB = 1 << 20;
  private static final int BUFFER_BYTES = 1 << 16;

  /** Unicode spaces that parsers do not treat as whitespace: no-break, thin and ideographic. */
  private static final Pattern BLANKS =
      Pattern.compile("[\\u00a0\\u1680\\u2000-\\u200a\\u202f\\u205f\\u3000]");

  /** Terminal escapes, zero-width characters, direction marks and byte-order marks. */
  private static final Pattern INVISIBLE =
      Pattern.compile(
          "\u001b\\[[0-9;?]*[A-Za-z]|[\\u200b-\\u200f\\u202a-\\u202e\\u2060\\u2066-\\u2069\\ufeff]");

  private TextFile() {}

  /**
   * Reads a UTF-8, UTF-16 or UTF-32 file and normalizes it with {@link #plain}.
   *
   * @param mostBytes the size limit, beyond which nothing is read
   * @throws NoTextException if the file is too large, a directory or not text
   */
  public static String read(Path file, int mostBytes) throws IOException {
    return plain(verbatim(file, mostBytes));
  }

  /**
   * Reads a file without normalizing it, as secrets require. Only a byte-order mark is removed.
   *
   * @throws NoTextException if the file is too large, a directory or not text
   */
  public static String verbatim(Path file, int mostBytes) throws IOException {
    if (Files.isDirectory(file)) {
      throw new NoTextException("is a directory, not a text file");
    }
    // a pipe can block forever, and Files.newInputStream ignores Ctrl-C
    try (InputStream in =
        Files.isRegularFile(file)
            ? Files.newInputStream(file)
            : Channels.newInputStream(FileChannel.open(file))) {
      // A pipe reports no size, so the limit is checked again after reading.
      if (Files.size(file) > mostBytes) {
        throw tooLong(mostBytes);
      }
      byte[] bytes = in.readNBytes(mostBytes + 1);
      if (bytes.length > mostBytes) {
        throw tooLong(mostBytes);
      }
      return Encoding.decode(bytes);
    }
  }

  /**
   * Opens a file as a UTF-8 stream. Plain UTF-8 is neither loaded whole nor validated beyond its
   * first bytes.
   *
   * @throws NoTextException if the file is too large, a directory or not text
   */
  public static InputStream open(Path file, long mostBytes) throws IOException {
    if (Files.isDirectory(file)) {
      throw new NoTextException("is a directory, not a text file");
    }
    InputStream in = new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES);
    try {
      if (Files.size(file) > mostBytes) {
        throw tooLong(mostBytes);
      }
      in.mark(Encoding.MAX_SIGNATURE_BYTES);
      byte[] first = in.readNBytes(Encoding.MAX_SIGNATURE_BYTES);
      in.reset();
      if (Encoding.isPlain(first)) {
        return in;
      }
      String text = Encoding.decode(in.readAllBytes());
      in.close();
      return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      in.close();
      throw e;
    }
  }

  private static NoTextException tooLong(long mostBytes) {
    String most = mostBytes < MIB ? mostBytes / KIB + " KiB" : mostBytes / MIB + " MiB";
    return new NoTextException("is larger than the limit of " + most);
  }

  /**
   * Normalizes line endings and Unicode spaces, and removes invisible characters. A carriage return
   * within a line is kept, because it marks a redrawn terminal line.
   */
  public static String plain(String text) {
    String lines = text.indexOf('\r') < 0 ? text : text.replace("\r\n", "\n");
    if (lines.indexOf('\n') < 0) {
      lines = lines.replace('\r', '\n');
    }
    return INVISIBLE.matcher(BLANKS.matcher(lines).replaceAll(" ")).replaceAll("");
  }
}
