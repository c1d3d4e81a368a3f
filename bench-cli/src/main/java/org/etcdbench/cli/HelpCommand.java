package org.etcdbench.cli;

import java.util.ArrayList;
import java.util.List;
import org.etcdbench.cli.console.Version;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints a command's help. Unlike picocli's help command, supports nested subcommands. */
@Command(
    name = "help",
    mixinStandardHelpOptions = true,
    versionProvider = Version.class,
    description = "Print the help for a command.")
final class HelpCommand implements Runnable {
  @Spec private CommandSpec spec;

  @Parameters(
      paramLabel = "COMMAND",
      description = "Command to describe, such as run or cluster up.")
  private List<String> names = new ArrayList<>();

  @Override
  public void run() {
    CommandLine command = spec.root().commandLine();
    for (String name : names) {
      CommandLine below = command.getSubcommands().get(name);
      if (below == null) {
        throw new ParameterException(command, "There is no command '" + name + "'.");
      }
      command = below;
    }
    command.usage(spec.commandLine().getOut(), CommandLine.Help.Ansi.OFF);
  }
}
