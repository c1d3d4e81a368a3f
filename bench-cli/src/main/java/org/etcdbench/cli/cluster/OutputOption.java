package org.etcdbench.cli.cluster;

import org.etcdbench.cli.console.CommandOutput;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.options.Heading;
import org.etcdbench.report.write.Listing;
import org.etcdbench.report.write.OperatorFormat;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The output format option of the cluster commands. */
@Heading(Heading.Group.OUTPUT)
public final class OutputOption {
  @Option(
      names = {"-o", "--output", "-w", "--write-out"},
      paramLabel = "FORMAT",
      defaultValue = "table",
      description = "Output format: table, json or simple. Default: ${DEFAULT-VALUE}.")
  private String format = "table";

  @Option(names = "--json", description = "Same as -o json.")
  private boolean json;

  public OperatorFormat format() {
    try {
      OperatorFormat named = OperatorFormat.parse(format);
      return json ? OperatorFormat.JSON : named;
    } catch (IllegalArgumentException e) {
      throw new UsageException("-w " + e.getMessage());
    }
  }

  void print(Listing<?> listing, CommandSpec command) {
    CommandOutput.print(command, to -> listing.write(format(), to));
  }
}
