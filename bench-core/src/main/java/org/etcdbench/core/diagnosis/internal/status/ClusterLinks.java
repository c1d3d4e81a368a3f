package org.etcdbench.core.diagnosis.internal.status;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.diagnosis.internal.status.Observation.Listed;
import org.etcdbench.core.diagnosis.internal.status.Observation.Page;
import org.etcdbench.core.diagnosis.internal.status.Observation.Status;

/**
 * Groups {@link Identifiers} that occur in one output, directly or through other outputs. The chain
 * keeps a cluster together while its members are replaced.
 */
public final class ClusterLinks {
  /** Fewer members with a leader may as well be a part of a cluster. */
  static final int MIN_MEMBERS = 3;

  /** A disjoint-set forest, in which a root has no entry. */
  private final Map<String, String> parents = new HashMap<>();

  /** The roots of the groups that an output shows as a cluster. */
  private final Set<String> clusters = new HashSet<>();

  public void add(Output output) {
    List<String> roots = List.copyOf(roots(Identifiers.of(output)));
    for (int i = 1; i < roots.size(); i++) {
      parents.put(roots.get(i), roots.get(0));
    }
    if (!roots.isEmpty() && (showsCluster(output) || roots.stream().anyMatch(this::isCluster))) {
      clusters.add(roots.get(0));
    }
  }

  private static boolean showsCluster(Output output) {
    return output.rows(Listed.class).findAny().isPresent()
        || (output.rows(Status.class).findAny().isPresent() && output.context().allMembers())
        || isOverview(output.rows())
        || output
            .rows(Page.class)
            .anyMatch(page -> page.dump().activePeers().size() + 1 >= MIN_MEMBERS);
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

  /** Whether the outputs so far show a cluster that has only one of the two sets. */
  public boolean areSeparate(Set<String> identifiers, Set<String> others) {
    Set<String> first = roots(identifiers);
    Set<String> second = roots(others);
    return !first.isEmpty()
        && !second.isEmpty()
        && Collections.disjoint(first, second)
        && Stream.concat(first.stream(), second.stream()).anyMatch(this::isCluster);
  }

  boolean isCluster(String root) {
    return clusters.contains(root);
  }

  /** One identifier for each group that has any of these. */
  public Set<String> roots(Set<String> identifiers) {
    return identifiers.stream()
        .map(this::root)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  private String root(String identifier) {
    String root = identifier;
    for (String parent = parents.get(root); parent != null; parent = parents.get(root)) {
      root = parent;
    }
    if (!root.equals(identifier)) {
      parents.put(identifier, root);
    }
    return root;
  }
}
