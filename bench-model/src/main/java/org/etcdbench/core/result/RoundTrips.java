package org.etcdbench.core.result;

import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Round trip times measured with read-only requests just before a run. They include the members'
 * processing time of a few tenths of a millisecond.
 *
 * @param leader the leader's name
 * @param toLeaderMs round trip between each other member and the leader, by name
 * @param clientMs round trip between the load generator and the leader
 * @param clientMsByMember round trip between the load generator and each member, by name; null in
 *     older results
 */
public record RoundTrips(
    String leader,
    Map<String, Double> toLeaderMs,
    double clientMs,
    @Nullable Map<String, Double> clientMsByMember) {
  /** Below this, a round trip is mostly the members' own work and not the network. */
  public static final double NEGLIGIBLE_MS = 1;

  public RoundTrips {
    Objects.requireNonNull(leader, "leader is null");
    toLeaderMs = Collections.unmodifiableMap(new TreeMap<>(toLeaderMs));
    clientMsByMember = clientMsByMember == null ? null : Map.copyOf(clientMsByMember);
  }

  /** The round trip that completes a quorum of these members; empty without followers. */
  public OptionalDouble quorumMs() {
    return toLeaderMs.values().stream()
        .mapToDouble(Double::doubleValue)
        .sorted()
        .skip((toLeaderMs.size() - 1) / 2)
        .findFirst();
  }
}
