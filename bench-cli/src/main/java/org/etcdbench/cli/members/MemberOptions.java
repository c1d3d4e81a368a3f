package org.etcdbench.cli.members;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.options.Options;
import org.etcdbench.core.cluster.ClusterException;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Endpoint options for commands that require a cluster. */
final class MemberOptions {
  /** The default client address of etcd. */
  private static final String DEFAULT_ENDPOINT = "127.0.0.1:2379";

  @Mixin private TargetOptions options = new TargetOptions();

  @Option(
      names = "--endpoints",
      paramLabel = "URL",
      split = Options.COMMA,
      splitSynopsisLabel = ",",
      description =
          "Client URLs of the members. Default: the cluster started by 'cluster up', then ETCDCTL_ENDPOINTS unless the command changes the cluster, then http://127.0.0.1:2379.")
  private List<String> endpoints = new ArrayList<>();

  /** Resolves the members to query, and reports skipped members on stderr. */
  Target target(boolean readOnly, Surroundings surroundings, PrintWriter err)
      throws ClusterException, InterruptedException {
    Consumer<String> progress = sentence -> err.println("# " + sentence);
    Optional<Target> found = options.find(endpoints, readOnly, surroundings, progress);
    return found.isPresent() ? found.get() : options.at(DEFAULT_ENDPOINT, surroundings, progress);
  }
}
