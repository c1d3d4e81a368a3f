package org.etcdbench.cli.internal;

import java.io.IOException;
import java.io.PrintWriter;
import org.etcdbench.cli.console.FailedException;
import org.etcdbench.cli.console.SideFiles;
import picocli.CommandLine.Model.CommandSpec;

/** Prints a command's results and progress. */
public final class CommandOutput {
  private CommandOutput() {}

  /**
   * Prints the content to stdout without flushing.
   *
   * @throws FailedException if the content cannot be written
   */
  public static void print(CommandSpec command, SideFiles.Content content) {
    try {
      content.write(command.commandLine().getOut());
    } catch (IOException e) {
      throw new FailedException("cannot print: " + e.getMessage(), e);
    }
  }

  /** Prints a line of progress to stderr and flushes it. */
  public static void progress(CommandSpec command, String line) {
    PrintWriter err = command.commandLine().getErr();
    err.println("# " + line);
    err.flush();
  }
}
