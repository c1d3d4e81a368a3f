package org.etcdbench.cli.console;

import java.io.PrintWriter;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Prints a command's messages to stderr, as lines that start with {@code #}.
 *
 * @param quiet whether to suppress progress
 */
public record Messages(PrintWriter err, boolean quiet) {
  public static Messages of(CommandSpec command) {
    return new Messages(command.commandLine().getErr(), Verbosity.quiet(command));
  }

  public void progress(String line) {
    if (!quiet) {
      notice(line);
    }
  }

  /** Prints a line that is not progress, such as what is done to an existing cluster. */
  public void notice(String line) {
    err.println("# " + line);
    err.flush();
  }

  public void warning(String text) {
    notice("WARNING: " + text);
  }
}
