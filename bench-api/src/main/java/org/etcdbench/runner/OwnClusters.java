package org.etcdbench.runner;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.local.StandingCluster;
import org.etcdbench.cluster.ssh.StandingHosts;
import org.etcdbench.core.result.MemberSetup;
import org.etcdbench.core.util.NoCacheException;

/** Recognizes existing members that this program, or {@code cluster up}, has started. */
public final class OwnClusters {
  /** By the client URLs of the members that this program has started and not yet stopped. */
  private static final Map<URI, MemberSetup> RUNNING = new ConcurrentHashMap<>();

  private OwnClusters() {}

  /** Records members that this program has started. */
  public static void started(List<URI> urls, MemberSetup setup) {
    urls.forEach(url -> RUNNING.put(url, setup));
  }

  /** Forgets members that this program stops. */
  public static void stopped(List<URI> urls) {
    urls.forEach(RUNNING::remove);
  }

  /** Whether this program has started all of these members. */
  public static boolean areRunningAt(List<URI> urls) {
    return RUNNING.keySet().containsAll(urls);
  }

  /** Who started the members, and with what. */
  static MemberSetup setup(ExistingMembers cluster, RunOptions options) {
    Set<String> advertised = advertised(cluster);
    return RUNNING.entrySet().stream()
        .filter(member -> advertised.contains(member.getKey().toString()))
        .map(Map.Entry::getValue)
        .findFirst()
        .or(() -> ofClusterUp(cluster, options).map(StandingCluster::memberSetup))
        .orElse(MemberSetup.FOREIGN);
  }

  /** The cluster of {@code cluster up} that these members belong to, if any is on record. */
  static Optional<StandingCluster> ofClusterUp(ExistingMembers cluster, RunOptions options) {
    Set<String> advertised = advertised(cluster);
    try {
      return StandingHosts.clustersOfUser(options.environment(), options.time()).all().stream()
          .filter(own -> own.running() > 0)
          .filter(own -> own.urls().stream().map(URI::toString).anyMatch(advertised::contains))
          .findFirst();
    } catch (ClusterException | NoCacheException e) {
      return Optional.empty();
    }
  }

  /** A user may type another name for the same member. */
  private static Set<String> advertised(ExistingMembers cluster) {
    return cluster.listed().stream()
        .flatMap(member -> member.clientUrls().stream())
        .collect(Collectors.toSet());
  }
}
