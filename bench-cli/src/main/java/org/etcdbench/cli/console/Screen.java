package org.etcdbench.cli.console;

import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import org.etcdbench.report.format.TextSummary;
import org.jspecify.annotations.Nullable;

/**
 * Who looks at what a command prints. Java cannot ask its streams whether they are a terminal, so
 * the launcher does, and says it in {@value #VARIABLE}: {@code out err 120}.
 *
 * @param width of lines, in columns
 * @param coloured stdout for text in colours; null where nobody wants them
 * @param live stderr for a line that rewrites itself; null where it is no terminal
 * @param program what was typed to start it
 */
public record Screen(
    int width, @Nullable PrintWriter coloured, @Nullable PrintWriter live, String program) {
  /** How texts call the program. */
  public static final String IN_CHECKOUT = "./etcd-bench";

  public static final String VARIABLE = "ETCD_BENCH_TERMINAL";

  /** Nobody: a file, or another program. */
  public static final Screen NONE = new Screen(TextSummary.USUAL_WIDTH, null, null, IN_CHECKOUT);

  /** Narrower ones have no room for a table. */
  private static final int NARROWEST = 60;

  public Screen(int width, @Nullable PrintWriter coloured, @Nullable PrintWriter live) {
    this(width, coloured, live, IN_CHECKOUT);
  }

  /** That of a process with these streams. */
  public static Screen of(Map<String, String> environment, StandardStreams streams) {
    List<String> words = List.of(environment.getOrDefault(VARIABLE, "").strip().split("\\s+"));
    int width =
        words.stream()
            .filter(word -> word.matches("\\d{2,4}"))
            .mapToInt(Integer::parseInt)
            .findFirst()
            .orElse(TextSummary.USUAL_WIDTH);
    boolean dumb = environment.getOrDefault("TERM", "").equals("dumb");
    boolean colours = !dumb && environment.getOrDefault("NO_COLOR", "").isEmpty();
    return new Screen(
        words.contains("out") ? Math.max(width, NARROWEST) : TextSummary.USUAL_WIDTH,
        words.contains("out") && colours ? streams.styledOut() : null,
        words.contains("err") && !dumb ? streams.styledErr() : null,
        environment.getOrDefault("ETCD_BENCH_PROGRAM", IN_CHECKOUT));
  }
}
