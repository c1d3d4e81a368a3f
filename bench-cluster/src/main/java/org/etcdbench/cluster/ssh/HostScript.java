package org.etcdbench.cluster.ssh;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.etcdbench.core.util.ShellWords;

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
   * Builds the script for one call. {@code exit} is on the same line, so that the shell never
   * interprets later input as commands.
   */
  static String calling(List<String> arguments) {
    return FUNCTIONS
        + arguments.stream()
            .map(ShellWords::quoted)
            .collect(Collectors.joining(" ", "main ", "; exit\n"));
  }
}
