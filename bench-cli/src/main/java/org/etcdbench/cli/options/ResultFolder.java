package org.etcdbench.cli.options;

import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The {@code --out} option of commands that save a result. */
@Heading(Heading.Group.OUTPUT)
public final class ResultFolder {
  public static final String DEFAULT = "results";

  @Option(
      names = "--out",
      paramLabel = "DIR",
      defaultValue = DEFAULT,
      description =
          "Directory in which the result directory is created. Default: ${DEFAULT-VALUE}.")
  private Path out;

  public Path path() {
    return out;
  }
}
