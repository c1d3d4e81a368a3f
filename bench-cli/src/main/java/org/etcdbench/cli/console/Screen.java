package org.etcdbench.cli.console;

import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import org.etcdbench.report.internal.write.TerminalWriter;
import org.jspecify.annotations.Nullable;

/**
 * The capabilities of the terminal. Java cannot detect whether a stream is a terminal, so the
 * launcher passes that in {@value #VARIABLE}, as in {@code out err 120}.
 *
 * @param width the line width, in columns
 * @param coloured stdout with color support; null if color is disabled
 * @param live stderr with in-place updates; null if stderr is not a terminal
 * @param program the program name as the user typed it
 */
public record Screen(
    int width, @Nullable PrintWriter coloured, @Nullable PrintWriter live, String program) {
  /** The default program name in suggested commands. */
  public static final String IN_CHECKOUT = "./etcd-bench";

  public static final String VARIABLE = "ETCD_BENCH_TERMINAL";

  /** No terminal: output goes to a file or a pipe. */
  public static final Screen NONE = new Screen(TerminalWriter.USUAL_WIDTH, null, null, IN_CHECKOUT);

  /** Tables do not fit in fewer columns. */
  private static final int MIN_WIDTH = 60;

  public Screen(int width, @Nullable PrintWriter coloured, @Nullable PrintWriter live) {
    this(width, coloured, live, IN_CHECKOUT);
  }

  /** Reads the terminal's capabilities from the environment. */
  public static Screen of(Map<String, String> environment, StandardStreams streams) {
    List<String> words = List.of(environment.getOrDefault(VARIABLE, "").strip().split("\\s+"));
    int width =
        words.stream()
            .filter(word -> word.matches("\\d{2,4}"))
            .mapToInt(Integer::parseInt)
            .findFirst()
            .orElse(TerminalWriter.USUAL_WIDTH);
    boolean dumb = environment.getOrDefault("TERM", "").equals("dumb");
    boolean colours = !dumb && environment.getOrDefault("NO_COLOR", "").isEmpty();
    return new Screen(
        words.contains("out") ? Math.max(width, MIN_WIDTH) : TerminalWriter.USUAL_WIDTH,
        words.contains("out") && colours ? streams.styledOut() : null,
        words.contains("err") && !dumb ? streams.styledErr() : null,
        environment.getOrDefault("ETCD_BENCH_PROGRAM", IN_CHECKOUT));
  }
}
