package org.etcdbench.cli.console;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.write.Tint;
import org.etcdbench.report.write.Wrap;
import org.jspecify.annotations.Nullable;

/**
 * Shows a command's answer so far, and its progress below that, until it is erased. It fits itself
 * to the window, and writes only when its text has changed. Thread-safe.
 */
public final class LiveDisplay {
  /** With the progress, the display then fits a window of 12 lines. */
  private static final int MAX_ANSWER_LINES = 7;

  private static final List<String> STOPPING = List.of("Interrupted; stopping");

  private final LiveArea area;
  private final Window window;
  private final Ticker ticker;
  private final Traits traits;
  private final UnaryOperator<String> masked;

  private @Nullable Showing showing;
  private @Nullable Document answer;
  private volatile @Nullable Frame last;
  private volatile boolean interrupted;

  /**
   * What is known about the terminal.
   *
   * @param showsStdout whether the command's results go to it too
   */
  public record Traits(boolean colors, boolean showsStdout) {}

  private record Showing(Supplier<List<String>> progress, Runnable stopTicks) {}

  /** Everything that the lines on the screen depend on. */
  private record Frame(@Nullable Document answer, List<String> progress, Window.Size size) {}

  /**
   * Creates a display that shows nothing yet.
   *
   * @param masked hides the secrets in a line
   */
  LiveDisplay(
      LiveArea area, Window window, Ticker ticker, Traits traits, UnaryOperator<String> masked) {
    this.area = area;
    this.window = window;
    this.ticker = ticker;
    this.traits = traits;
    this.masked = masked;
  }

  /**
   * Shows progress from now on.
   *
   * @param progress returns at least one line, the most important first; is called several times a
   *     second on another thread
   */
  public synchronized void show(Supplier<List<String>> progress) {
    showing =
        new Showing(progress, showing == null ? ticker.start(this::redraw) : showing.stopTicks());
    redraw();
  }

  /** Replaces the answer. It is drawn on this thread, so that no later measurement pays for it. */
  public synchronized void answer(Optional<Document> soFar) {
    answer = soFar.orElse(null);
    redraw();
  }

  /** Replaces the progress with a notice that the command is stopping. Never blocks. */
  public void interrupted() {
    interrupted = true;
  }

  /** Removes the display from the screen. */
  public synchronized void erase() {
    if (showing != null) {
      showing.stopTicks().run();
    }
    showing = null;
    answer = null;
    area.erase();
  }

  public Traits traits() {
    return traits;
  }

  /** The window's width when the display was last drawn; empty if it never was. Never blocks. */
  public Optional<Integer> columns() {
    return Optional.ofNullable(last).map(frame -> frame.size().columns());
  }

  private synchronized void redraw() {
    if (showing == null || area.isBehind()) {
      return;
    }
    Frame frame =
        new Frame(answer, interrupted ? STOPPING : showing.progress().get(), window.size());
    if (frame.equals(last) && area.isDrawn()) {
      return;
    }
    last = frame;
    if (window.inForeground()) {
      area.draw(lines(frame));
    } else {
      area.abandon();
    }
  }

  /** In a low window, the answer loses its last lines first. */
  private List<String> lines(Frame frame) {
    // the cursor takes one row, and some terminals wrap after a character in the last column
    int rows = Math.max(1, frame.size().rows() - 1);
    int columns = Math.max(1, frame.size().columns() - 1);
    List<String> progress =
        frame.progress().stream()
            .limit(rows)
            .map(line -> Wrap.shorten(Tint.plain(masked.apply(line)), columns))
            .toList();
    int room = Math.min(MAX_ANSWER_LINES, rows - progress.size() - 1);
    List<String> lines = new ArrayList<>();
    if (frame.answer() != null && room > 0) {
      lines.addAll(shortened(text(frame.answer(), columns), room));
      lines.add("");
    }
    lines.addAll(progress);
    return lines;
  }

  private List<String> text(Document document, int columns) {
    StringWriter text = new StringWriter();
    DocumentPrinter.summary(columns, traits.colors()).print(document, new PrintWriter(text));
    return text.toString().lines().map(masked).toList();
  }

  private static List<String> shortened(List<String> lines, int most) {
    if (lines.size() <= most) {
      return lines;
    }
    List<String> first = new ArrayList<>(lines.subList(0, most));
    first.set(most - 1, first.get(most - 1) + " \u2026");
    return first;
  }
}
