package org.etcdbench.cli.members;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.options.AccessOptions;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.cluster.MemberAddress;
import org.etcdbench.core.cluster.local.StandingCluster;
import org.etcdbench.core.cluster.operate.MemberAddresses;
import org.etcdbench.core.cluster.operate.Operator;
import org.etcdbench.core.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * Whom to ask, and how they let us in.
 *
 * @param members where the members are, and who is meant
 * @param access how they let us in
 * @param time for waiting
 * @param leftOut members that should be asked too and cannot, a sentence for each
 */
record Target(List<MemberAddress> members, Access access, Time time, List<String> leftOut) {
  Target {
    members = List.copyOf(members);
    leftOut = List.copyOf(leftOut);
  }

  /** Whoever answers at these URLs. */
  private static Target of(List<URI> urls, Access access, Time time) {
    return new Target(urls.stream().map(MemberAddress::of).toList(), access, time, List.of());
  }

  /** The members' client URLs. */
  List<URI> urls() {
    return members.stream().map(MemberAddress::url).toList();
  }

  /** A connection to each of them. */
  Operator open() throws ClusterException {
    return Operator.openAt(members, access, time);
  }

  /** The same, but all members that the member list has. */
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
   * The members of these endpoints, or else of the cluster that {@code cluster up} started; empty
   * if there is neither.
   *
   * @param endpoints as they were given; none if they were not
   * @param name the cluster's name; null if it was not given
   * @throws UsageException if both are given, or there is no cluster of that name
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
        standing(surroundings, name == null ? Standing.DEFAULT_NAME : name);
    if (standing.isEmpty() && name != null) {
      throw new UsageException("--name: no cluster named " + name + " was started");
    }
    return standing.isPresent()
        ? Optional.of(ours(standing.get(), access, surroundings))
        : Optional.empty();
  }

  /** These endpoints, with the access that the options and etcdctl's variables specify. */
  static Target given(List<String> endpoints, AccessOptions access, Surroundings surroundings) {
    List<URI> urls = access.urls(endpoints, surroundings);
    return of(urls, access.access(urls, surroundings), surroundings.time());
  }

  private static Target ours(
      StandingCluster cluster, AccessOptions access, Surroundings surroundings)
      throws ClusterException {
    if (access.given().isPresent()) {
      access.check(cluster.urls());
      return of(cluster.urls(), access.access(surroundings), surroundings.time());
    }
    return of(cluster.urls(), cluster.access(), surroundings.time());
  }

  private static Optional<StandingCluster> standing(Surroundings surroundings, String name)
      throws ClusterException {
    try {
      return Standing.of(surroundings).find(name);
    } catch (IllegalArgumentException e) {
      throw new UsageException("--" + e.getMessage());
    }
  }
}
