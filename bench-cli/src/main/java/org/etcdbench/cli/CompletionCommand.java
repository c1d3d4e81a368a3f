package org.etcdbench.cli;

import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.help.Usage;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints a shell completion script. */
@Command(
    name = "completion",
    description = "Print a shell completion script for commands, options and profiles.")
@Usage(examples = {"source <(etcd-bench completion bash)", "etcd-bench completion fish | source"})
final class CompletionCommand implements Runnable {
  private final Surroundings surroundings;

  @Spec private CommandSpec spec;

  @Parameters(
      paramLabel = "SHELL",
      description = "Shell to print the script for: bash, zsh or fish.")
  private Shell shell;

  CompletionCommand(Surroundings surroundings) {
    this.surroundings = surroundings;
  }

  @Override
  public void run() {
    spec.commandLine().getOut().print(shell.completion(Commands.all(surroundings)));
  }
}
