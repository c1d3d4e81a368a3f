package org.etcdbench.cli;

import picocli.CommandLine.Option;

/** How much a command prints: the answer, or all that it rests on. */
@Heading(Heading.Group.OUTPUT)
final class Detail {
  @Option(
      names = "--full",
      description = "Print everything: all tables, bottlenecks with their evidence, and notes.")
  private boolean full;

  boolean full() {
    return full;
  }
}
