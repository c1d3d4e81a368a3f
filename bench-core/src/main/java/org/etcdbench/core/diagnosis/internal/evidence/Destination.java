package org.etcdbench.core.diagnosis.internal.evidence;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import java.util.Set;
import org.etcdbench.core.diagnosis.internal.status.ClusterLinks;

/** The cluster that some commands reached, by the IDs and addresses that they have shown so far. */
final class Destination {
  /** Bounds the time of a comparison. A client's own log may name any number of addresses. */
  private static final int MAX_IDENTIFIERS = 20;

  private final ClusterLinks links;

  /** One for each group of linked identifiers. */
  private Set<String> identifiers = Set.of();

  Destination(ClusterLinks links, Set<String> first) {
    this.links = links;
    add(first);
  }

  void add(Set<String> more) {
    identifiers =
        ImmutableSet.copyOf(
            Iterables.limit(links.roots(Sets.union(identifiers, more)), MAX_IDENTIFIERS));
  }

  Set<String> identifiers() {
    return identifiers;
  }

  /** Whether the outputs so far show that the two are in different clusters. */
  boolean isSeparateFrom(Destination other) {
    return !equals(other) && links.areSeparate(identifiers, other.identifiers);
  }
}
