package org.etcdbench.cli.console;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.report.write.TerminalWriter;

/**
 * The controlling terminal of this process. Java cannot ask for its size, so {@code stty} does.
 * That takes milliseconds, and therefore happens only on first use and after a resize.
 */
public final class ProcessWindow implements Window {
  private static final Size USUAL = new Size(TerminalWriter.USUAL_WIDTH, 24);

  /** Rows and columns. A terminal that does not know its size reports zeros. */
  private static final Pattern STTY_SIZE = Pattern.compile("([1-9]\\d{0,4}) ([1-9]\\d{0,4})\\s*");

  /** Positions after the command name in {@code /proc/PID/stat}; see proc(5). */
  private static final int PROCESS_GROUP = 2;

  private static final int FOREGROUND_GROUP = 5;

  /** The foreground group of a process without a controlling terminal. */
  private static final String NO_GROUP = "-1";

  private volatile boolean outdated = true;
  private boolean listening;
  private Size size = USUAL;

  @Override
  public synchronized Size size() {
    if (!listening) {
      listening = true;
      onResize(() -> outdated = true);
    }
    if (outdated) {
      outdated = false;
      size = askStty().orElse(size);
    }
    return size;
  }

  private static Optional<Size> askStty() {
    ProcessBuilder stty =
        new ProcessBuilder("stty", "size")
            .redirectInput(new File("/dev/tty"))
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    try (InputStream output = stty.start().getInputStream()) {
      return parseSize(new String(output.readAllBytes(), StandardCharsets.US_ASCII));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  static Optional<Size> parseSize(String sttyOutput) {
    Matcher size = STTY_SIZE.matcher(sttyOutput);
    return size.matches()
        ? Optional.of(new Size(Integer.parseInt(size.group(2)), Integer.parseInt(size.group(1))))
        : Optional.empty();
  }

  /** Java's only API for signals is in {@code jdk.unsupported}, which a runtime may lack. */
  private static void onResize(Runnable action) {
    try {
      Class<?> signal = Class.forName("sun.misc.Signal");
      Class<?> handler = Class.forName("sun.misc.SignalHandler");
      Object proxy =
          Proxy.newProxyInstance(
              ProcessWindow.class.getClassLoader(),
              new Class<?>[] {handler},
              (self, method, arguments) -> {
                action.run();
                return null;
              });
      signal
          .getMethod("handle", signal, handler)
          .invoke(null, signal.getConstructor(String.class).newInstance("WINCH"), proxy);
    } catch (ReflectiveOperationException e) {
      // the first size stays in use
    }
  }

  /** Returns true if {@code /proc} is unavailable. */
  @Override
  public boolean inForeground() {
    try {
      return inForeground(Files.readString(Path.of("/proc/self/stat")));
    } catch (IOException e) {
      return true;
    }
  }

  static boolean inForeground(String stat) {
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    return fields[FOREGROUND_GROUP].equals(fields[PROCESS_GROUP])
        || fields[FOREGROUND_GROUP].equals(NO_GROUP);
  }
}
