package org.etcdbench.cli.console;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.etcdbench.report.util.Printable;

/**
 * A line-buffered UTF-8 stream that replaces terminal control characters with question marks, since
 * untrusted text such as a member name may contain them. Thread-safe.
 */
final class PrintableOutput extends OutputStream {
  /** Unsafe characters, except in the sequences that set a color or erase a line. */
  private static final Pattern NOT_STYLED =
      Pattern.compile("(?!\\r?\u001b\\[(?:\\d*m|K))" + Printable.UNSAFE.pattern());

  private final OutputStream out;
  private final UnaryOperator<String> shown;
  private final Pattern replaced;
  private final ByteArrayOutputStream lines = new ByteArrayOutputStream();

  /** Wraps {@code out}, and applies {@code shown} to the text before it is written. */
  PrintableOutput(OutputStream out, UnaryOperator<String> shown) {
    this(out, shown, Printable.UNSAFE);
  }

  private PrintableOutput(OutputStream out, UnaryOperator<String> shown, Pattern replaced) {
    this.out = out;
    this.shown = shown;
    this.replaced = replaced;
  }

  /** Creates a stream that allows color codes. Callers must sanitize untrusted text first. */
  static PrintableOutput styled(OutputStream out, UnaryOperator<String> shown) {
    return new PrintableOutput(out, shown, NOT_STYLED);
  }

  @Override
  public synchronized void write(int b) throws IOException {
    lines.write(b);
    if (b == '\n') {
      pass();
    }
  }

  @Override
  public synchronized void write(byte[] bytes, int from, int length) throws IOException {
    int end = from + length;
    while (end > from && bytes[end - 1] != '\n') {
      end--;
    }
    lines.write(bytes, from, end - from);
    if (end > from) {
      pass();
    }
    lines.write(bytes, end, from + length - end);
  }

  private void pass() throws IOException {
    String text = shown.apply(lines.toString(StandardCharsets.UTF_8));
    lines.reset();
    String printable = Printable.hasCandidate(text) ? replaced.matcher(text).replaceAll("?") : text;
    out.write(printable.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public synchronized void flush() throws IOException {
    if (lines.size() > 0) {
      pass();
    }
    out.flush();
  }
}
