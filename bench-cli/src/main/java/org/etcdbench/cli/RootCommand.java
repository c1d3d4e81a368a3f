package org.etcdbench.cli;

import org.etcdbench.cli.console.Version;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The top-level command, which requires a subcommand. */
@Command(
    name = "etcd-bench",
    mixinStandardHelpOptions = true,
    versionProvider = Version.class,
    description = "Benchmark etcd clusters and compare cluster sizes.",
    footer = {
      "",
      "Examples:",
      "  etcd-bench run quick",
      "  etcd-bench capacity quick --slo 'put.p99<20ms' --quick",
      "  etcd-bench help run",
      "",
      "Exit codes: 0 completed with a valid result; 1 the run failed; 2 usage error; 10 regression or missed target; 11 inconclusive; 12 not comparable, or no baseline; 13 invalid result; 14 and 15 see diagnose; 70 internal error; 130 interrupted."
    })
final class RootCommand implements Runnable {
  @Spec private CommandSpec spec;

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(),
        "No command given. Commands: " + String.join(", ", spec.subcommands().keySet()) + ".");
  }
}
