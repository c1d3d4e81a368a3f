package org.etcdbench.cluster.metrics;

import java.util.Optional;
import java.util.OptionalDouble;
import org.etcdbench.cluster.metrics.LifetimeReader.Lifetime;
import org.etcdbench.core.result.EtcdMetric;

/** A member's open files and its limit on them. */
public record MemberFiles(long open, long limit) {

  /** etcd accepts this many fewer client connections than its limit on open files. */
  private static final int RESERVED = 150;

  /** Reads both values from the metrics; empty if either is missing. */
  public static Optional<MemberFiles> of(Lifetime metrics) {
    OptionalDouble open = metrics.value(EtcdMetric.OPEN_FILES.id());
    OptionalDouble limit = metrics.value(EtcdMetric.MAX_FILES.id());
    return open.isPresent() && limit.isPresent()
        ? Optional.of(
            new MemberFiles(Math.round(open.getAsDouble()), Math.round(limit.getAsDouble())))
        : Optional.empty();
  }

  /** An upper bound on the additional connections that the member accepts. */
  public long freeConnections() {
    return Math.max(0, limit - Math.max(open, RESERVED));
  }
}
