package org.etcdbench.core.diagnosis.internal.evidence;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.etcdbench.core.diagnosis.internal.status.ClusterLinks;
import org.etcdbench.core.diagnosis.internal.status.Context;
import org.etcdbench.core.diagnosis.internal.status.Identifiers;
import org.etcdbench.core.diagnosis.internal.status.Observation;
import org.etcdbench.core.diagnosis.internal.status.Output;

/**
 * Follows which cluster the commands of one transcript reach, so that a success in one cluster does
 * not end an error in another.
 */
final class Destinations {
  private final ClusterLinks links;

  /** The cluster that was last seen at each {@link Context#destination}. */
  private final Map<Object, Destination> seen = new HashMap<>();

  private Destination current;

  Destinations(ClusterLinks links) {
    this.links = links;
    this.current = new Destination(links, Set.of());
  }

  /** Follows a new command. */
  void enter(Context context) {
    current =
        seen.computeIfAbsent(
            context.destination(), first -> new Destination(links, Identifiers.of(context)));
  }

  void row(Context context, Observation row) {
    links.add(new Output(context, List.of(row)));
    Set<String> identifiers = Identifiers.of(row);
    if (Identifiers.of(context).isEmpty()
        && links.areSeparate(current.identifiers(), identifiers)) {
      current = new Destination(links, Set.of());
      seen.put(context.destination(), current);
    }
    current.add(identifiers);
  }

  Destination current() {
    return current;
  }

  /** Whether the current command may be at this cluster. */
  boolean reaches(Destination other) {
    return !other.isSeparateFrom(current);
  }
}
