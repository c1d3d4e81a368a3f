package org.etcdbench.core.scenario;

import org.etcdbench.core.util.Require;
import org.jspecify.annotations.Nullable;

/**
 * The Kubernetes API servers that a load simulates. Transactions then compare each key's real
 * revision, each key set has its own watches, and the servers' background requests are sent too.
 *
 * @param nodes the Kubernetes node count; null if the profile does not scale with it
 * @param housekeeping the phase that starts with a compaction and full lists; null to run them
 *     every five minutes
 * @param perMember true if each voting member has its own server; null if the count is fixed
 */
public record ApiServers(
    int count,
    @Nullable Integer nodes,
    @Nullable String housekeeping,
    @Nullable Boolean perMember) {
  /** The largest number of API servers. */
  public static final int MAX_COUNT = 20;

  /** The resource types that kube-apiserver 1.34 caches, each with its own watch stream. */
  public static final int CACHED_RESOURCES = 56;

  /**
   * Each server grants a lease, lets one expire and writes two keys every 10 s, plus event leases.
   */
  public static final double RAFT_ENTRIES_PER_SEC = 0.5;

  /** Each server's background reads: 0.85 polls, 0.4 for its endpoint, 0.19 lists, 0.03 counts. */
  public static final double READS_PER_SEC = 1.47;

  /** The latency above which etcd's own alert {@code etcdGRPCRequestsSlow} fires. */
  public static final Slo SUSTAINED_TARGET = Slo.parse("p99<150ms");

  public ApiServers {
    Require.inRange("api-servers", count, 1, MAX_COUNT);
  }
}
