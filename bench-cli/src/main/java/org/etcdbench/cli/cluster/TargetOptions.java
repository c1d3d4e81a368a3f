package org.etcdbench.cli.cluster;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.cli.console.Messages;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.options.AccessOptions;
import org.etcdbench.cli.options.ClientUrls;
import org.etcdbench.cli.options.EtcdctlVariables;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.local.StandingCluster;
import org.etcdbench.core.result.Invocation.Argument;
import org.etcdbench.runner.OpenFilesCheck;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options that, together with {@code --endpoints}, select members and credentials. */
public final class TargetOptions {
  @Mixin private AccessOptions access = new AccessOptions();

  @Option(
      names = "--cluster-members",
      description = "Use all members in the cluster's member list, not only those in --endpoints.")
  private boolean clusterMembers;

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "Use the cluster started by 'cluster up --name NAME'.")
  private @Nullable String name;

  /**
   * Resolves the target from the endpoints or the name, or else from {@code cluster up} or {@code
   * ETCDCTL_ENDPOINTS}.
   *
   * @param readOnly false if the command changes or loads the cluster; the variable then selects
   *     none
   * @param messages receives notices, such as skipped members
   * @throws UsageException if {@code cluster up} and the variable name different clusters
   */
  public Optional<Target> find(
      List<String> endpoints, boolean readOnly, Surroundings surroundings, Messages messages)
      throws ClusterException, InterruptedException {
    OpenFilesCheck.requireMinimum();
    List<String> ofEtcdctl = new EtcdctlVariables(surroundings.environment()).endpoints();
    boolean variableApplies = endpoints.isEmpty() && name == null && !ofEtcdctl.isEmpty();
    if (variableApplies) {
      requireOneCluster(ofEtcdctl, surroundings);
    }
    Optional<Target> found = Target.find(endpoints, name, access, surroundings);
    if (variableApplies && found.isEmpty()) {
      if (readOnly) {
        found = Optional.of(ofEtcdctl(ofEtcdctl, surroundings, messages));
      } else {
        messages.warning(
            "ETCDCTL_ENDPOINTS is ignored, because this command changes or loads a cluster; to use it, add "
                + EtcdctlVariables.AS_OPTION);
      }
    }
    return found.isPresent() ? Optional.of(whole(found.get(), messages)) : found;
  }

  private static void requireOneCluster(List<String> ofEtcdctl, Surroundings surroundings)
      throws ClusterException {
    Optional<StandingCluster> started = Target.standing(surroundings, TestClusters.DEFAULT_NAME);
    if (started.isPresent() && !TestClusters.hasAll(started.get(), ofEtcdctl)) {
      throw new UsageException(
          "'cluster up' started a test cluster, and ETCDCTL_ENDPOINTS names other members; choose one: add --name "
              + TestClusters.DEFAULT_NAME
              + " for the test cluster, or "
              + EtcdctlVariables.AS_OPTION);
    }
  }

  private Target ofEtcdctl(List<String> endpoints, Surroundings surroundings, Messages messages) {
    for (String endpoint : endpoints) {
      ClientUrls.parse(EtcdctlVariables.ENDPOINTS, endpoint, false);
    }
    messages.progress("Using " + EtcdctlVariables.ENDPOINTS + "=" + String.join(",", endpoints));
    return Target.given(endpoints, access, surroundings);
  }

  /** Targets the fallback address, and announces that choice. */
  Target at(String address, Surroundings surroundings, Messages messages)
      throws ClusterException, InterruptedException {
    URI url = access.urls(List.of(address), surroundings).get(0);
    messages.progress("no cluster was started with 'cluster up'; using " + url);
    return whole(Target.given(List.of(address), access, surroundings), messages);
  }

  private Target whole(Target named, Messages messages)
      throws ClusterException, InterruptedException {
    Target target = clusterMembers ? named.ofAllMembers() : named;
    target.leftOut().forEach(messages::progress);
    return target;
  }

  /**
   * Returns the options that reach the cluster of {@code --name}, for commands that lack that
   * option; empty without it.
   */
  public List<Argument> ofNamedCluster(Surroundings surroundings) throws ClusterException {
    Optional<StandingCluster> cluster =
        name == null ? Optional.empty() : Target.standing(surroundings, name);
    List<Argument> options = new ArrayList<>();
    cluster.ifPresent(
        found -> options.add(new Argument("--endpoints", found.urls().get(0).toString())));
    cluster
        .filter(any -> access.given().isEmpty())
        .map(UpCommand::access)
        .orElse(Map.of())
        .forEach((option, value) -> options.add(new Argument("--" + option, value)));
    return options;
  }

  /** Returns the name of a given option that requires a cluster, if any. */
  public Optional<String> given() {
    return clusterMembers ? Optional.of("--cluster-members") : access.given();
  }
}
