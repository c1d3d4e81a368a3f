package org.etcdbench.core.diagnosis.internal.evidence;

import java.util.HashSet;
import java.util.Set;
import org.etcdbench.core.diagnosis.internal.status.ClusterLinks;

/** The cluster that some commands reached, by the IDs and addresses that they have shown so far. */
final class Destination {
  private final ClusterLinks links;
  private final Set<String> identifiers = new HashSet<>();

  Destination(ClusterLinks links, Set<String> first) {
    this.links = links;
    identifiers.addAll(first);
  }

  void add(Set<String> more) {
    identifiers.addAll(more);
  }

  Set<String> identifiers() {
    return identifiers;
  }

  /** Whether the outputs so far show that the two are in different clusters. */
  boolean isSeparateFrom(Destination other) {
    return !equals(other) && links.areSeparate(identifiers, other.identifiers);
  }
}
