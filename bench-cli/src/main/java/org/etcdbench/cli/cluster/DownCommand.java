package org.etcdbench.cli.cluster;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.help.Usage;
import org.etcdbench.cli.options.JsonOption;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.local.StandingCluster;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Stops a cluster started by {@code cluster up}. */
@Command(
    name = "down",
    description = "Stop the cluster started by 'cluster up' and delete its data.")
@Usage(
    examples = {"etcd-bench cluster down", "etcd-bench cluster down --name secure"},
    commonOptions = {"--name"})
public final class DownCommand implements Callable<Integer> {
  private final Surroundings surroundings;

  @Spec private CommandSpec spec;

  @Mixin private JsonOption json;

  @Option(
      names = "--name",
      paramLabel = "NAME",
      defaultValue = TestClusters.DEFAULT_NAME,
      description = "Name of the cluster to stop. Default: ${DEFAULT-VALUE}.")
  private String name = TestClusters.DEFAULT_NAME;

  public DownCommand(Surroundings surroundings) {
    this.surroundings = surroundings;
  }

  @Override
  public Integer call() throws ClusterException, InterruptedException {
    try {
      Optional<StandingCluster> ended = TestClusters.of(surroundings).down(name);
      if (json.asked()) {
        JsonOption.print(
            Map.of("name", name, "stopped", ended.isPresent()), spec.commandLine().getOut());
        return ExitCode.OK;
      }
      spec.commandLine()
          .getOut()
          .println(
              ended.isPresent()
                  ? "Stopped cluster \"" + name + "\" and deleted its data."
                  : "No cluster named " + name + " exists; nothing to stop.");
      return ExitCode.OK;
    } catch (IllegalArgumentException e) {
      throw new UsageException("--" + e.getMessage());
    }
  }
}
