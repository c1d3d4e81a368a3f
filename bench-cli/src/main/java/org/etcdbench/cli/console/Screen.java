package org.etcdbench.cli.console;

import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.etcdbench.cli.console.LiveDisplay.Traits;
import org.etcdbench.report.write.TerminalWriter;
import org.jspecify.annotations.Nullable;

/**
 * The capabilities of the terminal. Java cannot detect whether a stream is a terminal, so the
 * launcher passes that in {@value #VARIABLE}, as in {@code out err 120}.
 *
 * @param width the line width at the start, in columns
 * @param coloured stdout with color support; null if color is disabled
 * @param live stderr with in-place updates; null if stderr is not a terminal
 * @param program the program name as the user typed it
 * @param display shows progress in place; null if stderr is not a terminal
 */
public record Screen(
    int width,
    @Nullable PrintWriter coloured,
    @Nullable PrintWriter live,
    String program,
    @Nullable LiveDisplay display) {
  /** The default program name in suggested commands. */
  public static final String IN_CHECKOUT = "./etcd-bench";

  public static final String VARIABLE = "ETCD_BENCH_TERMINAL";

  /** No terminal: output goes to a file or a pipe. */
  public static final Screen NONE =
      new Screen(TerminalWriter.USUAL_WIDTH, null, null, IN_CHECKOUT, null);

  /** Tables do not fit in fewer columns. */
  private static final int MIN_WIDTH = 60;

  /** Reads the terminal's capabilities from the environment. */
  public static Screen of(Map<String, String> environment, StandardStreams streams) {
    return of(environment, streams, new ProcessWindow(), Ticker.BACKGROUND);
  }

  static Screen of(
      Map<String, String> environment, StandardStreams streams, Window window, Ticker ticker) {
    List<String> words = List.of(environment.getOrDefault(VARIABLE, "").strip().split("\\s+"));
    OptionalInt columns =
        words.stream()
            .filter(word -> word.matches("[1-9]\\d{1,3}"))
            .mapToInt(Integer::parseInt)
            .findFirst();
    boolean dumb = environment.getOrDefault("TERM", "").equals("dumb");
    boolean colours = !dumb && environment.getOrDefault("NO_COLOR", "").isEmpty();
    boolean out = words.contains("out");
    LiveDisplay display =
        words.contains("err") && !dumb
            ? streams.display(window, ticker, new Traits(colours, out))
            : null;
    if (display != null && columns.isPresent()) {
      streams.wrapErr(() -> display.columns().orElse(columns.getAsInt()));
    }
    return new Screen(
        out
            ? Math.max(columns.orElse(TerminalWriter.USUAL_WIDTH), MIN_WIDTH)
            : TerminalWriter.USUAL_WIDTH,
        out && colours ? streams.styledOut() : null,
        display == null ? null : streams.styledErr(),
        environment.getOrDefault("ETCD_BENCH_PROGRAM", IN_CHECKOUT),
        display);
  }

  /** The line width now, because the user may resize the window during a long command. */
  public int currentWidth() {
    return Optional.ofNullable(display)
        .filter(shown -> shown.traits().showsStdout())
        .flatMap(LiveDisplay::columns)
        .map(columns -> Math.max(columns, MIN_WIDTH))
        .orElse(width);
  }
}
