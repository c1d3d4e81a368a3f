package org.etcdbench.core.run.scenario;

import java.util.Optional;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.core.result.RoundTrips;
import org.jspecify.annotations.Nullable;

/**
 * Measures the round trips between a cluster's members. Managed members do not move, so tests that
 * share them and their leader also share that measurement.
 */
public final class RoundTripCache {
  private final Cluster cluster;
  private @Nullable RoundTrips latest;

  RoundTripCache(Cluster cluster) {
    this.cluster = cluster;
  }

  /** Empty if a member does not respond. Call while no load is running. */
  Optional<RoundTrips> toLeader(String leader) throws InterruptedException {
    if (latest == null || !cluster.managed() || !latest.leader().equals(leader)) {
      latest = cluster.control().roundTrips(leader).orElse(null);
    }
    return Optional.ofNullable(latest);
  }
}
