package org.etcdbench.cli.console;

import java.io.IOException;
import java.util.Optional;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.write.HtmlWriter;
import picocli.CommandLine.Model.CommandSpec;

/** Prints a command's results, and selects its display. */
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

  /** The content of an HTML page that embeds JSON for scripts. */
  public static SideFiles.Content page(Document document, SideFiles.Content json) {
    return out -> {
      StringBuilder data = new StringBuilder();
      json.write(data);
      HtmlWriter.write(document, data.toString(), "etcd-bench", out);
    };
  }

  /** The display for a command's progress; empty if progress is printed as lines, or not at all. */
  public static Optional<LiveDisplay> display(CommandSpec command, Screen screen) {
    return Optional.ofNullable(screen.display())
        .filter(any -> !Verbosity.quiet(command) && !Verbosity.verbose(command));
  }
}
