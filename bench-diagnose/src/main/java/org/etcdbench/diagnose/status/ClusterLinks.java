package org.etcdbench.diagnose.status;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.etcdbench.diagnose.fault.DisjointSets;
import org.etcdbench.diagnose.status.Observation.Listed;
import org.etcdbench.diagnose.status.Observation.Page;
import org.etcdbench.diagnose.status.Observation.Status;

/**
 * Groups the IDs that occur in one output, directly or through other outputs. The chain keeps a
 * cluster together while its members are replaced. An address never joins two groups.
 */
public final class ClusterLinks {
  /** Fewer members with a leader may as well be a part of a cluster. */
  static final int MIN_MEMBERS = 3;

  /** Running members are asked as one cluster. */
  static final String LIVE = "live";

  private static final String AT_PLACE = "default ID through ";

  private final DisjointSets groups = new DisjointSets();

  /** The roots of the groups that an output shows as a cluster. */
  private final Set<String> clusters = new HashSet<>();

  /** An ID of each output that has an address or a name. */
  private final SetMultimap<String, String> holders = HashMultimap.create();

  private final SetMultimap<String, String> scopes = HashMultimap.create();

  /** The latest substitute for the default IDs at each {@link Context#destination}. */
  private final Map<Object, String> defaults = new HashMap<>();

  /** Adds an output, and returns its IDs. */
  public Set<String> add(Output output) {
    Set<String> ids = new LinkedHashSet<>(Identifiers.ids(output));
    Set<String> addresses = Identifiers.addresses(output);
    if (Identifiers.hasDefaultId(output)) {
      ids.addAll(standIns(output));
    }
    if (!ids.isEmpty() && output.context().isLive()) {
      ids.add(LIVE);
    }
    String scope = output.context().scope();
    if (!scope.isEmpty()) {
      Sets.union(addresses, Identifiers.addresses(output.context()))
          .forEach(address -> scopes.put(address, scope));
    }
    if (!ids.isEmpty()) {
      boolean cluster = roots(ids).stream().anyMatch(this::isCluster) || showsCluster(output, ids);
      groups.join(ids);
      String root = roots(ids).iterator().next();
      Sets.union(addresses, Identifiers.names(output)).forEach(one -> holders.put(one, root));
      if (cluster) {
        clusters.add(root);
      }
    }
    return ids;
  }

  /**
   * Default IDs stand for one cluster only at one address, or else for the commands that follow
   * each other at one destination.
   */
  private List<String> standIns(Output output) {
    Context context = output.context();
    List<String> addressed =
        Sets.union(Identifiers.addresses(output), Identifiers.addresses(context)).stream()
            .map(address -> "default ID at " + address + " " + context.scope())
            .toList();
    Set<String> all = new LinkedHashSet<>(addressed);
    Object destination = context.destination();
    String last = defaults.getOrDefault(destination, AT_PLACE + destination);
    if (addressed.isEmpty() || last.startsWith(AT_PLACE)) {
      all.add(last);
    }
    addressed.stream().findFirst().ifPresent(first -> defaults.put(destination, first));
    output.rows(Page.class).forEach(page -> all.add(AT_PLACE + page.dump().identity()));
    return List.copyOf(all);
  }

  /** Default IDs without an address cannot show that a cluster is another one. */
  private static boolean showsCluster(Output output, Set<String> ids) {
    return showsCluster(output)
        && ids.stream().anyMatch(id -> !id.startsWith(AT_PLACE) && !id.equals(LIVE));
  }

  static boolean showsCluster(Output output) {
    return showsAllMembers(output)
        || isOverview(output.rows())
        || output
            .rows(Page.class)
            .anyMatch(page -> page.dump().activePeers().size() + 1 >= MIN_MEMBERS);
  }

  static boolean showsAllMembers(Output output) {
    return output.rows(Listed.class).findAny().isPresent()
        || (output.rows(Status.class).findAny().isPresent() && output.context().allMembers());
  }

  /** Whether rows list several members, or have the status of several and of their leader. */
  public static boolean isOverview(List<Observation> rows) {
    return rows.size() >= MIN_MEMBERS
        && rows.stream()
            .anyMatch(
                row ->
                    row instanceof Listed
                        || (row instanceof Status status && status.state().leader()));
  }

  public boolean isCluster(String root) {
    return clusters.contains(root);
  }

  /** One ID for each group that has any of these. */
  public Set<String> roots(Collection<String> ids) {
    return groups.roots(ids);
  }

  /** Whether an address or a name was seen with unrelated IDs, or in several namespaces. */
  boolean isAmbiguous(String identifier) {
    return scopes.get(identifier).size() > 1 || roots(holders.get(identifier)).size() > 1;
  }

  /** Replaces addresses and names with their groups where known, and omits the ambiguous ones. */
  public Set<String> resolve(Collection<String> identifiers) {
    return identifiers.stream()
        .filter(one -> !isAmbiguous(one))
        .map(one -> holders.get(one).stream().findFirst().orElse(one))
        .collect(Collectors.collectingAndThen(Collectors.toList(), this::roots));
  }
}
