package org.etcdbench.core.util;

import java.io.IOException;
import java.io.Reader;
import org.jspecify.annotations.Nullable;

/** Splits text into lines, truncating each at {@link #MAX_CHARS}. */
public final class BoundedLines {
  /** etcd logs the keys of a request but not its values, so its lines are far shorter. */
  public static final int MAX_CHARS = 1 << 20;

  private static final int BUFFER_CHARS = 64 << 10;

  private final Reader in;
  private final char[] buffer = new char[BUFFER_CHARS];
  private final StringBuilder begun = new StringBuilder();
  private int at;
  private int end;
  private boolean afterReturn;

  public BoundedLines(Reader in) {
    this.in = in;
  }

  /** The next line without its LF, CR or CRLF; null at the end. */
  public @Nullable String next() throws IOException {
    begun.setLength(0);
    while (at < end || fill()) {
      if (afterReturn && buffer[at] == '\n') {
        at++;
      }
      afterReturn = false;
      int from = at;
      int stop = lineEnd(from);
      at = stop;
      if (stop < end && begun.isEmpty()) {
        afterReturn = buffer[at++] == '\r';
        return new String(buffer, from, stop - from);
      }
      begun.append(buffer, from, Math.min(stop - from, MAX_CHARS - begun.length()));
      if (stop < end) {
        afterReturn = buffer[at++] == '\r';
        return begun.toString();
      }
    }
    return begun.isEmpty() ? null : begun.toString();
  }

  /** Whether the text has ended. A line that was returned with it had no LF or CR. */
  public boolean ended() {
    return end == 0;
  }

  private int lineEnd(int from) {
    int stop = from;
    while (stop < end && buffer[stop] != '\n' && buffer[stop] != '\r') {
      stop++;
    }
    return stop;
  }

  private boolean fill() throws IOException {
    at = 0;
    end = Math.max(0, in.read(buffer));
    return end > 0;
  }
}
