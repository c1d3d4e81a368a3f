package org.etcdbench.cli.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.etcdbench.cli.console.Invocations;
import org.etcdbench.cli.console.Messages;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.options.EtcdctlVariables;
import org.etcdbench.cli.options.Options;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.core.access.Secrets;
import org.etcdbench.core.result.Invocation;
import org.etcdbench.report.summary.ResultCommand;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Endpoint options for commands that require a cluster. */
public final class MemberOptions {
  /** The default client address of etcd. */
  private static final String DEFAULT_ENDPOINT = "127.0.0.1:2379";

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Mixin private TargetOptions options = new TargetOptions();

  @Option(
      names = "--endpoints",
      paramLabel = "URL",
      split = Options.COMMA,
      splitSynopsisLabel = ",",
      description =
          "Client URLs of the members. Default: the cluster started by 'cluster up', or ETCDCTL_ENDPOINTS unless the command changes the cluster. If these name different clusters, --endpoints or --name is required. With neither, commands that only ask for the members' state try http://127.0.0.1:2379.")
  private List<String> endpoints = new ArrayList<>();

  /**
   * Resolves the members to ask for their state, with etcd's default address as the last resort.
   * Reports skipped members on stderr.
   */
  Target namedOrDefault(Surroundings surroundings) throws ClusterException, InterruptedException {
    Messages messages = Messages.of(command);
    Optional<Target> found = options.find(endpoints, true, surroundings, messages);
    return found.isPresent() ? found.get() : options.at(DEFAULT_ENDPOINT, surroundings, messages);
  }

  /**
   * Resolves the members for a command that changes a cluster or reads its data. On a control plane
   * node, the default address is production.
   *
   * @throws UsageException if no cluster is named
   */
  public Target named(boolean readOnly, Surroundings surroundings)
      throws ClusterException, InterruptedException {
    return options
        .find(endpoints, readOnly, surroundings, Messages.of(command))
        .orElseThrow(() -> unnamed(surroundings));
  }

  private UsageException unnamed(Surroundings surroundings) {
    String ofEtcdctl =
        String.join(",", new EtcdctlVariables(surroundings.environment()).endpoints());
    // the qualified name starts with the program
    String name = command.qualifiedName().split(" ", 2)[1];
    ResultCommand typed =
        ResultCommand.stored(new Invocation(name, Invocations.of(command).arguments(), List.of()));
    return new UsageException(
        "this command has no default endpoint; name the cluster:\n  "
            + typed
                .with(
                    "--endpoints",
                    ofEtcdctl.isEmpty() ? "URLS" : Secrets.hiddenInMessage(ofEtcdctl))
                .text(surroundings.screen().program()));
  }
}
