package org.etcdbench.diagnose.evidence;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.etcdbench.diagnose.status.ClusterLinks;
import org.etcdbench.diagnose.status.Context;
import org.etcdbench.diagnose.status.Identifiers;

/** The cluster that some commands reached, by the IDs and addresses that they have shown so far. */
final class ReachedCluster {
  /** Bounds the time of a comparison. A client's own log may name any number of addresses. */
  private static final int MAX_IDENTIFIERS = 20;

  private final ClusterLinks links;
  private final Context context;
  private final Set<String> clusterIds = new HashSet<>();

  /** One for each group of linked IDs. */
  private Set<String> ids = Set.of();

  /** The endpoints of the commands, or the pod or host whose local member they asked. */
  private final Set<String> asked;

  /** Those in rows and in errors. */
  private Set<String> addresses = Set.of();

  ReachedCluster(ClusterLinks links, Context context) {
    this.links = links;
    this.context = context;
    this.asked =
        context.asksLocalMember() && !context.host().isEmpty()
            ? Set.of(Identifiers.ofName(context.host()))
            : Identifiers.addresses(context);
  }

  void addIds(Set<String> more, Set<String> ofCluster) {
    ids = limited(links.roots(Sets.union(ids, more)));
    clusterIds.addAll(ofCluster);
  }

  void addAddresses(Set<String> more) {
    addresses = limited(Sets.union(addresses, more));
  }

  private static Set<String> limited(Set<String> all) {
    return ImmutableSet.copyOf(Iterables.limit(all, MAX_IDENTIFIERS));
  }

  /** Its IDs, or its addresses if it has shown no ID. */
  Set<String> identifiers() {
    return ids.isEmpty() ? Sets.union(asked, addresses) : ids;
  }

  /** Whether a row with these IDs is from another cluster than the earlier ones. */
  boolean isLeftFor(Set<String> otherIds, Set<String> otherClusterIds) {
    // the endpoint of a command may be a service, which no row has
    Set<String> shown = ids.isEmpty() ? links.resolve(Sets.difference(addresses, asked)) : groups();
    return areApart(shown, links.roots(otherIds)) || differs(otherClusterIds);
  }

  /** Whether an ID or an address shows that the two are one cluster. */
  boolean isSameAs(ReachedCluster other) {
    return equals(other)
        || (!differs(other.clusterIds)
            && !Collections.disjoint(groups(), other.groups())
            && (!(ids.isEmpty() || other.ids.isEmpty()) || sharesScope(other)));
  }

  /** Whether the outputs so far show that the two are different clusters. */
  boolean isSeparateFrom(ReachedCluster other) {
    return differs(other.clusterIds) || !sharesScope(other) || areApart(groups(), other.groups());
  }

  private boolean sharesScope(ReachedCluster other) {
    return other.context.scope().isEmpty() || context.mayBeIn(Set.of(other.context.scope()));
  }

  private Set<String> groups() {
    return ids.isEmpty() ? links.resolve(identifiers()) : links.roots(ids);
  }

  private boolean differs(Set<String> otherClusterIds) {
    return !clusterIds.isEmpty()
        && !otherClusterIds.isEmpty()
        && Collections.disjoint(clusterIds, otherClusterIds);
  }

  private boolean areApart(Set<String> groups, Set<String> others) {
    return !groups.isEmpty()
        && !others.isEmpty()
        && Collections.disjoint(groups, others)
        && Stream.concat(groups.stream(), others.stream()).anyMatch(links::isCluster);
  }
}
