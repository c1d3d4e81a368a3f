package org.etcdbench.cluster.cpu;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Runs the short commands that change CPU limits. */
final class Commands {
  private Commands() {}

  /**
   * Runs a command to completion, ignoring interrupts so that no change is left half done.
   *
   * @throws IOException with the command's error output, if it fails
   */
  static void run(List<String> command) throws IOException {
    Process process =
        new ProcessBuilder(command).redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
    try (InputStream errors = process.getErrorStream()) {
      String text = new String(errors.readAllBytes(), StandardCharsets.UTF_8).strip();
      if (process.onExit().join().exitValue() != 0) {
        throw new IOException(text);
      }
    }
  }
}
