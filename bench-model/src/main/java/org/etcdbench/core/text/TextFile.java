package org.etcdbench.core.text;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;

/** Reads text files as people, editors and spreadsheets save them. Stateless. */
public final class TextFile {
  private static final int KIB = 1 << 10;
  private static final int MIB = 1 << 20;
  private static final int BUFFER_BYTES = 1 << 16;

  /** Formats that users often supply by mistake. */
  private static final Map<String, String> BINARY_FORMATS =
      Map.of(
          "504b0304", "is a workbook or another ZIP archive, not text; save spreadsheets as CSV",
          "d0cf11e0", "is a legacy Microsoft Office document, not text; save spreadsheets as CSV",
          "1f8b", "is compressed; decompress it first, for example with gunzip",
          "25504446", "is a PDF, not text");

  /** Unicode spaces that parsers do not treat as whitespace: no-break, thin and ideographic. */
  private static final Pattern BLANKS =
      Pattern.compile("[\\u00a0\\u1680\\u2000-\\u200a\\u202f\\u205f\\u3000]");

  /** Terminal escapes, zero-width characters, direction marks and byte-order marks. */
  private static final Pattern INVISIBLE =
      Pattern.compile(
          "\u001b\\[[0-9;?]*[A-Za-z]|[\\u200b-\\u200f\\u202a-\\u202e\\u2060\\u2066-\\u2069\\ufeff]");

  private TextFile() {}

  /**
   * Reads a file and normalizes it with {@link #plain}.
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
    try (PushbackInputStream in = bytes(file, mostBytes)) {
      Charset charset = Encoding.of(in, BINARY_FORMATS);
      // A pipe reports no size, so the limit is checked again after reading.
      byte[] bytes = in.readNBytes(mostBytes + 1);
      if (bytes.length > mostBytes) {
        throw tooLong(mostBytes);
      }
      return decode(bytes, charset);
    }
  }

  /**
   * Opens a file as a UTF-8 stream. A UTF-8 file is neither loaded whole nor validated beyond its
   * first bytes.
   *
   * @throws NoTextException if the file is too large, a directory or not text
   */
  public static InputStream open(Path file, long mostBytes) throws IOException {
    PushbackInputStream in = bytes(file, mostBytes);
    try {
      Charset charset = Encoding.of(in, BINARY_FORMATS);
      if (charset.equals(StandardCharsets.UTF_8)) {
        return in;
      }
      String text = decode(in.readAllBytes(), charset);
      in.close();
      return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      in.close();
      throw e;
    }
  }

  private static PushbackInputStream bytes(Path file, long mostBytes) throws IOException {
    if (Files.isDirectory(file)) {
      throw new NoTextException("is a directory, not a text file");
    }
    if (Files.size(file) > mostBytes) {
      throw tooLong(mostBytes);
    }
    // a pipe can block forever, and Files.newInputStream ignores Ctrl-C
    InputStream in =
        Files.isRegularFile(file)
            ? new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES)
            : Channels.newInputStream(FileChannel.open(file));
    return new PushbackInputStream(in, Encoding.PROBE_BYTES);
  }

  private static String decode(byte[] bytes, Charset charset) throws NoTextException {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    String text;
    try {
      text = charset.newDecoder().decode(in).toString();
    } catch (CharacterCodingException e) {
      String valid = new String(bytes, 0, in.position(), charset);
      throw new NoTextException(
          "is not %s text: line %s contains a character in a different encoding; save it as UTF-8"
              .formatted(charset, valid.chars().filter(c -> c == '\n').count() + 1));
    }
    if (text.indexOf('\0') >= 0) {
      throw new NoTextException(
          "contains NUL bytes, so it is binary or lacks a byte order mark; save it as UTF-8 text");
    }
    return text;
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
