package org.etcdbench.cli.cluster;

import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.local.StandingCluster;
import org.etcdbench.cluster.local.StandingClusters;
import org.etcdbench.cluster.ssh.StandingHosts;

/** The clusters that {@code cluster up} started on this machine. */
final class TestClusters {
  static final String DEFAULT_NAME = "default";

  private TestClusters() {}

  static StandingClusters of(Surroundings surroundings) {
    return StandingHosts.clustersOfUser(surroundings.environment(), surroundings.time());
  }

  /** Whether each endpoint, with or without its scheme, is the client URL of a member. */
  static boolean hasAll(StandingCluster cluster, List<String> endpoints) {
    return endpoints.stream()
        .map(endpoint -> endpoint.replaceFirst("/$", ""))
        .allMatch(
            endpoint ->
                cluster.urls().stream()
                    .anyMatch(
                        url ->
                            endpoint.equals(url.toString())
                                || endpoint.equals(url.getAuthority())));
  }

  /** Whether every URL belongs to a fully running cluster started by {@code cluster up}. */
  static boolean ownsAll(Surroundings surroundings, List<URI> urls) throws ClusterException {
    Set<URI> managed = new HashSet<>();
    for (StandingCluster cluster : of(surroundings).all()) {
      if (cluster.running() == cluster.members().size()) {
        managed.addAll(cluster.urls());
      }
    }
    return managed.containsAll(urls);
  }
}
