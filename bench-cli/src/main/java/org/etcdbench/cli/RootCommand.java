package org.etcdbench.cli;

import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.help.CommandList;
import org.etcdbench.cli.help.Usage;
import org.etcdbench.cli.help.Usage.Exit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The top-level command, which requires a subcommand. */
@Command(name = "etcd-bench", description = "Benchmark etcd clusters and compare cluster sizes.")
@Usage(
    examples = {"etcd-bench profiles", "etcd-bench run quick", "etcd-bench run -h"},
    exitCodes = {
      @Exit(code = ExitCode.OK, meaning = "Completed; a command that measures has a valid result"),
      @Exit(code = ExitCode.FAILED, meaning = "The run failed"),
      @Exit(code = ExitCode.USAGE, meaning = "Usage error"),
      @Exit(code = ExitCode.REGRESSION, meaning = "Regression or missed target"),
      @Exit(code = ExitCode.INCONCLUSIVE, meaning = "Inconclusive"),
      @Exit(code = ExitCode.NOT_COMPARABLE, meaning = "Not comparable, or no baseline"),
      @Exit(code = ExitCode.INVALID, meaning = "Invalid result"),
      @Exit(code = ExitCode.WARNING, meaning = "A warning, with diagnose --fail-on"),
      @Exit(code = ExitCode.CRITICAL, meaning = "A critical problem, with diagnose --fail-on"),
      @Exit(code = ExitCode.BUG, meaning = "Internal error"),
      @Exit(code = ExitCode.INTERRUPTED, meaning = "Interrupted")
    })
final class RootCommand implements Runnable {
  @Spec private CommandSpec spec;

  @Override
  public void run() {
    throw new ParameterException(spec.commandLine(), CommandList.missingFrom(spec));
  }
}
