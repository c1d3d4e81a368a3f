package org.etcdbench.report.export;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * A file whose kind is to be found. It may be a log of many gigabytes, so callers check its start
 * before they read the rest. Each byte is one character, because the encoding is unknown.
 */
record FileText(Path file, String start) {
  private static final int START_BYTES = 64 << 10;

  /** More than the heap can hold of a report that is being written. */
  private static final int MAX_BYTES = 256 << 20;

  static FileText open(Path file) throws IOException {
    return new FileText(file, read(file, START_BYTES));
  }

  boolean startsWith(Pattern pattern) {
    return pattern.matcher(start).lookingAt();
  }

  /** The whole file, or as much of it as an output can have. */
  String all() throws IOException {
    return start.length() < START_BYTES ? start : read(file, MAX_BYTES);
  }

  /** Uses a stream, because an interrupt (Ctrl-C) would close a channel. */
  private static String read(Path file, int maxBytes) throws IOException {
    try (InputStream in = new FileInputStream(file.toFile())) {
      return new String(in.readNBytes(maxBytes), StandardCharsets.ISO_8859_1);
    }
  }
}
