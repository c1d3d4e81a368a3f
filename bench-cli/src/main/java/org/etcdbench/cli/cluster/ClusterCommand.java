package org.etcdbench.cli.cluster;

import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.help.CommandList;
import org.etcdbench.cli.help.Usage;
import org.etcdbench.cli.help.Usage.Exit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Groups the subcommands that manage and inspect clusters. */
@Command(
    name = "cluster",
    description = "Start a local test cluster, or inspect the members of any cluster.")
@Usage(
    examples = {
      "etcd-bench cluster up --members 5",
      "etcd-bench cluster status --endpoints 10.0.0.1:2379 --cluster-members"
    },
    exitCodes = {
      @Exit(code = ExitCode.OK, meaning = "Success"),
      @Exit(code = ExitCode.FAILED, meaning = "The command failed or found a problem"),
      @Exit(code = ExitCode.USAGE, meaning = "Usage error")
    })
public final class ClusterCommand implements Runnable {
  @Spec private CommandSpec spec;

  @Override
  public void run() {
    throw new ParameterException(spec.commandLine(), CommandList.missingFrom(spec));
  }
}
