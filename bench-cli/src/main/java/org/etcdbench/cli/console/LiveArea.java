package org.etcdbench.cli.console;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import org.etcdbench.report.util.Printable;

/**
 * Lines below all other output of a terminal, which can be replaced. Only this class moves the
 * cursor between lines. Thread-safe.
 *
 * <p>The cursor rests on an empty line above the area, so erasing it needs no count of lines. After
 * a resize, that count would be unknown: some terminals wrap existing lines again, and others cut
 * them.
 */
final class LiveArea {
  /**
   * Erases this line, and then everything from its second column on. From the first column of the
   * first row, tmux would move the erased lines to the scrollback.
   */
  private static final String ERASE = "\r\u001b[K\u001b[C\u001b[J\r";

  /** Each line then takes one row, even if it has wide characters or the window has just shrunk. */
  private static final String WRAP_OFF = "\u001b[?7l";

  private static final String WRAP_ON = "\u001b[?7h";

  /** Every control character, except in the sequences that set a color. */
  private static final Pattern NOT_A_COLOR =
      Pattern.compile("(?!\u001b\\[\\d*m)(?:\\p{gc=Cc}|" + Printable.UNSAFE.pattern() + ")");

  private final QueuedStreams.Queued terminal;
  private boolean drawn;
  private int writesInProgress;
  private boolean lineIncomplete;

  LiveArea(QueuedStreams.Queued terminal) {
    this.terminal = terminal;
  }

  /** Wraps a stream that may reach the same terminal, so that its output replaces the area. */
  OutputStream erasedBefore(OutputStream stream) {
    return new OtherOutput(stream);
  }

  /** Replaces the lines, which must be fewer than the rows. Does nothing amid other output. */
  synchronized void draw(List<String> lines) {
    if (writesInProgress > 0 || lineIncomplete) {
      return;
    }
    StringBuilder frame = new StringBuilder(ERASE).append(WRAP_OFF);
    for (String line : lines) {
      frame.append("\r\n").append(NOT_A_COLOR.matcher(line).replaceAll("?"));
    }
    // a single write, so that neither a signal nor the terminal sees half of it
    write(frame.append(WRAP_ON).append("\r\u001b[").append(lines.size()).append('A').toString());
    drawn = true;
  }

  /** Whether lines that are drawn now would be outdated before the terminal shows them. */
  boolean isBehind() {
    return terminal.isBehind();
  }

  synchronized boolean isDrawn() {
    return drawn;
  }

  synchronized void erase() {
    if (drawn) {
      write(ERASE);
      drawn = false;
    }
  }

  /** Leaves the lines on the screen, because another program has moved the cursor. */
  synchronized void abandon() {
    drawn = false;
  }

  private void write(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    terminal.write(bytes, 0, bytes.length);
  }

  private synchronized void beginWrite() {
    erase();
    writesInProgress++;
  }

  private synchronized void endWrite(byte last) {
    writesInProgress--;
    lineIncomplete = last != '\n';
  }

  /** Writes without the area's lock, so that a full pipe on stdout does not block stderr. */
  private final class OtherOutput extends OutputStream {
    private final OutputStream stream;

    OtherOutput(OutputStream stream) {
      this.stream = stream;
    }

    @Override
    public void write(int b) throws IOException {
      write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
      if (length == 0) {
        return;
      }
      beginWrite();
      try {
        stream.write(bytes, from, length);
      } finally {
        endWrite(bytes[from + length - 1]);
      }
    }

    @Override
    public void flush() throws IOException {
      stream.flush();
    }
  }
}
