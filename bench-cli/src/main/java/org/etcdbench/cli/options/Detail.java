package org.etcdbench.cli.options;

import picocli.CommandLine.Option;

/** The {@code --full} option, which selects the full report instead of the summary. */
@Heading(Heading.Group.OUTPUT)
public final class Detail {
  @Option(
      names = "--full",
      description =
          "Print all tables, bottlenecks with their evidence, and notes instead of the short summary.")
  private boolean full;

  public boolean full() {
    return full;
  }
}
