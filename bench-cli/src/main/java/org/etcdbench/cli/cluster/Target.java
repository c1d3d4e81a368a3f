package org.etcdbench.cli.cluster;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.options.AccessOptions;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.MemberAddress;
import org.etcdbench.cluster.local.StandingCluster;
import org.etcdbench.cluster.operate.MemberAddresses;
import org.etcdbench.cluster.operate.Operator;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * The members to query, and the credentials to use.
 *
 * @param leftOut an explanation for each member that cannot be queried
 */
public record Target(List<MemberAddress> members, Access access, Time time, List<String> leftOut) {
  public Target {
    members = List.copyOf(members);
    leftOut = List.copyOf(leftOut);
  }

  /** Targets URLs without checking which member responds. */
  private static Target of(List<URI> urls, Access access, Time time) {
    return new Target(urls.stream().map(MemberAddress::of).toList(), access, time, List.of());
  }

  public List<URI> urls() {
    return members.stream().map(MemberAddress::url).toList();
  }

  public Operator open() throws ClusterException {
    return Operator.openAt(members, access, time);
  }

  /** Expands this target to the cluster's full member list. */
  Target ofAllMembers() throws ClusterException, InterruptedException {
    try (Operator operator = open()) {
      MemberAddresses all = operator.allMembers();
      if (all.addresses().isEmpty()) {
        throw new ClusterException(String.join("; ", all.leftOut()));
      }
      return new Target(all.addresses(), access, time, all.leftOut());
    }
  }

  /**
   * Targets the endpoints if there are any, otherwise the cluster started by {@code cluster up};
   * empty if there is neither.
   *
   * @param name the value of {@code --name}, or null
   * @throws UsageException if both endpoints and a name are given, or the name is unknown
   */
  static Optional<Target> find(
      List<String> endpoints,
      @Nullable String name,
      AccessOptions access,
      Surroundings surroundings)
      throws ClusterException {
    if (!endpoints.isEmpty()) {
      if (name != null) {
        throw new UsageException("--endpoints and --name are mutually exclusive");
      }
      return Optional.of(given(endpoints, access, surroundings));
    }
    Optional<StandingCluster> standing =
        standing(surroundings, name == null ? TestClusters.DEFAULT_NAME : name);
    if (standing.isEmpty() && name != null) {
      throw new UsageException("--name: no cluster named " + name + " was started");
    }
    return standing.isPresent()
        ? Optional.of(managed(standing.get(), access, surroundings))
        : Optional.empty();
  }

  /** Targets the endpoints, with credentials from the options and etcdctl's variables. */
  static Target given(List<String> endpoints, AccessOptions access, Surroundings surroundings) {
    List<URI> urls = access.urls(endpoints, surroundings);
    return of(urls, access.access(urls, surroundings), surroundings.time());
  }

  private static Target managed(
      StandingCluster cluster, AccessOptions access, Surroundings surroundings)
      throws ClusterException {
    if (access.given().isPresent()) {
      access.check(cluster.urls());
      return of(cluster.urls(), access.access(surroundings), surroundings.time());
    }
    return of(cluster.urls(), cluster.access(), surroundings.time());
  }

  static Optional<StandingCluster> standing(Surroundings surroundings, String name)
      throws ClusterException {
    try {
      return TestClusters.of(surroundings).find(name);
    } catch (IllegalArgumentException e) {
      throw new UsageException("--" + e.getMessage());
    }
  }
}
