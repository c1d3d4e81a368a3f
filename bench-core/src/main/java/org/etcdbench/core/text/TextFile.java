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

  /** Blanks that look like one and are none to a parser: no-break, thin, ideographic. */
  private static final Pattern BLANKS =
      Pattern.compile("[\\u00a0\\u1680\\u2000-\\u200a\\u202f\\u205f\\u3000]");

  /**
   * What cannot be seen: colours of a terminal, zero-width blanks and joiners, marks of direction,
   * byte-order marks.
   */
  private static final Pattern INVISIBLE =
      Pattern.compile(
          "\u001b\\[[0-9;?]*[A-Za-z]|[\\u200b-\\u200f\\u202a-\\u202e\\u2060\\u2066-\\u2069\\ufeff]");

  private TextFile() {}

  /**
   * The text of a file in UTF-8, or in UTF-16 or UTF-32, with or without a byte-order mark; {@link
   * #plain}.
   *
   * @param mostBytes a longer file is refused before more of it is read
   * @throws NoTextException if it is longer, a directory, or no text
   * @throws IOException if it cannot be read
   */
  public static String read(Path file, int mostBytes) throws IOException {
    return plain(verbatim(file, mostBytes));
  }

  /**
   * The same with each character as it is, as a secret needs it; only the byte-order mark is gone.
   *
   * @throws NoTextException likewise
   * @throws IOException likewise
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
      // a pipe has no size before it is read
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
   * The same as it is read, in UTF-8: for files that are not to be held as a whole.
   *
   * @throws NoTextException likewise; what is no text behind the first bytes is not told
   * @throws IOException likewise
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
      in.mark(Encoding.LONGEST_START);
      byte[] first = in.readNBytes(Encoding.LONGEST_START);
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
   * The same text with line feeds at the ends of its lines, and with ordinary blanks: what looks
   * alike is alike. A carriage return within a line stays, as it begins that line anew.
   */
  public static String plain(String text) {
    String lines = text.indexOf('\r') < 0 ? text : text.replace("\r\n", "\n");
    if (lines.indexOf('\n') < 0) {
      lines = lines.replace('\r', '\n');
    }
    return INVISIBLE.matcher(BLANKS.matcher(lines).replaceAll(" ")).replaceAll("");
  }
}
