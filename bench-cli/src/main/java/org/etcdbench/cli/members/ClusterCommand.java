package org.etcdbench.cli.members;

import org.etcdbench.cli.console.Version;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Groups the subcommands that manage and inspect clusters. */
@Command(
    name = "cluster",
    mixinStandardHelpOptions = true,
    versionProvider = Version.class,
    description = "Start a local test cluster, or inspect the members of any cluster.",
    footer = {
      "",
      "Examples:",
      "  etcd-bench cluster up --members 5",
      "  etcd-bench cluster status --endpoints 10.0.0.1:2379 --cluster-members",
      "",
      "Exit codes: 0 success; 1 the command failed or found a problem; 2 usage error."
    })
public final class ClusterCommand implements Runnable {
  @Spec private CommandSpec spec;

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(),
        "No command given. Commands: " + String.join(", ", spec.subcommands().keySet()) + ".");
  }
}
