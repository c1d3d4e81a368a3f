package org.etcdbench.cli.options;

import picocli.CommandLine.Option;

/** How much a command prints: the answer, or all that it rests on. */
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
