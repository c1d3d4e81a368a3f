package org.etcdbench.diagnose.evidence;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.etcdbench.diagnose.status.ClusterLinks;
import org.etcdbench.diagnose.status.Context;
import org.etcdbench.diagnose.status.Identifiers;
import org.etcdbench.diagnose.status.Observation;
import org.etcdbench.diagnose.status.Output;

/**
 * Follows which cluster the commands of one transcript reach, so that a success in one cluster does
 * not end an error in another.
 */
final class Destinations {
  private final ClusterLinks links;

  /** The cluster that was last seen at each {@link Context#destination}. */
  private final Map<Object, ReachedCluster> seen = new HashMap<>();

  private Destination current;

  /** Begins before the first command. */
  Destinations(ClusterLinks links, Context start) {
    this.links = links;
    this.current = new Destination(new ReachedCluster(links, start), false);
    seen.put(start.destination(), current.cluster());
  }

  /** Follows a new command. */
  void enter(Context context, boolean stated) {
    current =
        new Destination(
            seen.computeIfAbsent(
                context.destination(), first -> new ReachedCluster(links, context)),
            stated);
  }

  void row(Context context, Observation row) {
    Output output = new Output(context, List.of(row));
    Set<String> ids = links.add(output);
    Set<String> clusterIds = Identifiers.clusterIds(output);
    // no earlier output has the ID of an added member
    Set<String> known = row instanceof Observation.Change ? Set.of() : ids;
    if (current.cluster().isLeftFor(known, clusterIds)) {
      current = new Destination(new ReachedCluster(links, context), current.stated());
      seen.put(context.destination(), current.cluster());
    }
    current.cluster().addIds(ids, clusterIds);
    current.cluster().addAddresses(Identifiers.addresses(output));
  }

  Destination current() {
    return current;
  }

  /** Whether a success of the current command counts at this destination. */
  boolean reaches(Destination other) {
    return other.isReachedBy(current);
  }
}
