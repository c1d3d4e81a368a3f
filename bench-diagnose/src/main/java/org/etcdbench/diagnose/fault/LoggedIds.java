package org.etcdbench.diagnose.fault;

import java.util.Collections;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the log of one member says about who wrote it.
 *
 * @param name the member, as the analysis of logs names it
 * @param source the file, pod or host from which the log was read
 * @param own the IDs with which its lines name their writer
 * @param members its own IDs and those of its peers
 * @param clusters the IDs of its cluster
 * @param names the values of its {@code --name}
 * @param urls its own peer and client URLs
 */
public record LoggedIds(
    String name,
    String source,
    Set<String> own,
    Set<String> members,
    Set<String> clusters,
    Set<String> names,
    Set<String> urls) {
  /** The IDs of members and of the cluster that no other cluster has. */
  public Set<String> unique() {
    return Stream.concat(members.stream(), clusters.stream())
        .filter(id -> !DefaultIds.include(id))
        .collect(Collectors.toSet());
  }

  public boolean hasDefaultId() {
    return own.stream().anyMatch(DefaultIds::include);
  }

  boolean statesOtherCluster(LoggedIds other) {
    return !clusters.isEmpty()
        && !other.clusters.isEmpty()
        && Collections.disjoint(clusters, other.clusters);
  }
}
