package org.etcdbench.cli;

import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The option of every command that keeps a result. */
@Heading(Heading.Group.OUTPUT)
final class ResultFolder {
  @Option(
      names = "--out",
      paramLabel = "DIR",
      defaultValue = "results",
      description = "Where the result's directory is made. Default: ${DEFAULT-VALUE}.")
  private Path out;

  Path path() {
    return out;
  }
}
