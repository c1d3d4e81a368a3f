package org.etcdbench.diagnose.status;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.etcdbench.diagnose.status.Observation.Listed;
import org.etcdbench.diagnose.status.Observation.Status;

/**
 * Finds the listed members that answer for another cluster, as one does that lost its data and
 * founded its own. Two clusters in separate networks differ from that: both answer at an address.
 */
final class SplitClusters {
  private final Set<String> listed = new HashSet<>();
  private final Set<String> answered = new HashSet<>();
  private final Set<String> clusterIds = new HashSet<>();

  private SplitClusters() {}

  /** The pairs of groups whose members are in one list, and disagree on the cluster ID. */
  static List<Set<String>> in(List<Output> outputs, IdentityHashMap<Output, String> groups) {
    Map<String, SplitClusters> parts = new HashMap<>();
    for (Output output : outputs) {
      String group = groups.get(output);
      if (group != null) {
        parts.computeIfAbsent(group, first -> new SplitClusters()).add(output);
      }
    }
    parts.values().removeIf(part -> part.clusterIds.isEmpty() || part.answered.isEmpty());
    return parts.entrySet().stream()
        .flatMap(
            one ->
                parts.entrySet().stream()
                    .filter(other -> one.getValue().hasLost(other.getValue()))
                    .map(other -> Set.of(one.getKey(), other.getKey())))
        .toList();
  }

  private void add(Output output) {
    clusterIds.addAll(Identifiers.clusterIds(output));
    answered.addAll(Identifiers.ofAddresses(output.rows(Status.class).map(Status::address)));
    listed.addAll(
        Identifiers.ofAddresses(
            output.rows(Listed.class).flatMap(row -> row.entry().clientUrls().stream())));
  }

  private boolean hasLost(SplitClusters other) {
    return listed.containsAll(other.answered) && Collections.disjoint(answered, other.answered);
  }
}
