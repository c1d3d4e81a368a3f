package org.etcdbench.core.cluster.ssh;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** The text that a session sends to the host's shell. */
final class HostScript {
  /** The line that {@code main} in the script prints before any output of its own. */
  static final String START = "--- etcd-bench ---";

  private static final String FUNCTIONS = load();

  private HostScript() {}

  private static String load() {
    try (InputStream in = Objects.requireNonNull(HostScript.class.getResourceAsStream("host.sh"))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * The exit is on the same line as the call, so the shell never takes later input for commands.
   */
  static String calling(List<String> arguments) {
    return FUNCTIONS
        + arguments.stream()
            .map(HostScript::quoted)
            .collect(Collectors.joining(" ", "main ", "; exit\n"));
  }

  /** Any text as one word of a POSIX shell. */
  static String quoted(String text) {
    return "'" + text.replace("'", "'\\''") + "'";
  }
}
