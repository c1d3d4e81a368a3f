package org.etcdbench.cli;

import java.util.ArrayList;
import java.util.List;
import org.etcdbench.cli.help.CommandHelp;
import org.etcdbench.cli.help.TerminalHelp;
import org.etcdbench.cli.help.Usage;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints a command's help. Unlike picocli's help command, supports nested subcommands. */
@Command(name = "help", description = "Print the complete help for a command.")
@Usage(examples = {"etcd-bench help run", "etcd-bench help benchmark put"})
final class HelpCommand implements Runnable {
  @Spec private CommandSpec spec;

  @Parameters(
      paramLabel = "COMMAND",
      description = "Command to describe, such as run or cluster up.")
  private List<String> names = new ArrayList<>();

  @Override
  public void run() {
    spec.commandLine().getOut().print(new TerminalHelp(false).complete(page(spec.root(), names)));
  }

  private static CommandHelp page(CommandSpec command, List<String> names) {
    if (names.isEmpty()) {
      return HelpPages.of(command);
    }
    String name = names.get(0);
    CommandLine below = command.subcommands().get(name);
    if (below != null) {
      return page(below.getCommandSpec(), names.subList(1, names.size()));
    }
    return HelpPages.of(command, name)
        .orElseThrow(
            () ->
                new ParameterException(
                    command.commandLine(), "There is no command '" + name + "'."));
  }
}
