package org.etcdbench.cluster;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.grpc.Tokens;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.MemberCpus;

/** A running cluster under test. Thread-safe. */
public interface Cluster extends AutoCloseable {

  /** The members that can be reached, in a fixed order. */
  List<Endpoint> endpoints();

  /** Returns the TLS material and credentials for the members. */
  Access access();

  /** Returns the authentication tokens, which are renewed while the cluster is open. */
  Tokens tokens();

  /** Returns the interface for status and maintenance requests. */
  ControlPlane control();

  /**
   * Captures the cluster's state. This can load the members for seconds, so do not call it during a
   * measurement.
   *
   * @param compareData whether to request a hash of each member's data
   */
  ClusterSnapshot snapshot(boolean compareData) throws InterruptedException;

  /** The prefix required on every key; empty for managed clusters. */
  String keyPrefix();

  /** A key that the user may read, for probes. It need not exist. */
  default String probeKey() {
    return keyPrefix() + "probe";
  }

  /** Whether etcd-bench started the members, so that load cannot affect other clients. */
  default boolean managed() {
    return keyPrefix().isEmpty();
  }

  /** Like {@link #managed}, but also if such members are measured as an existing cluster. */
  default boolean startedByTool() {
    return managed();
  }

  /** Whether a load may compact the history of all keys. */
  default boolean mayCompact() {
    return managed();
  }

  /** Which members, or members and generator, share a machine; empty if that is not known. */
  Optional<SharedHost> sharedHost();

  /** The percentage of its quota to which a load may fill an existing cluster's database. */
  default int stopAtQuotaPct() {
    return QuotaLimits.START_PCT;
  }

  /**
   * The database size at which a load must stop, for each member whose quota is unknown. It is set
   * once, so that several runs cannot each add to it.
   */
  default Map<String, Long> limitsWithoutQuota() {
    return Map.of();
  }

  /**
   * The size that the database file must not exceed, for each member whose free pages are to take
   * the writes. It is set once, and replaces the limit from the quota.
   */
  default Map<String, Long> limitsWithFreePages() {
    return Map.of();
  }

  /** The exit reason of each member whose process has ended permanently. */
  Map<String, String> gone();

  /** Metrics URLs by member name; empty if there are no metrics. */
  default Map<String, URI> metricsUrls() {
    Map<String, URI> urls = new LinkedHashMap<>();
    endpoints().forEach(member -> urls.put(member.member(), member.uri().resolve("/metrics")));
    return urls;
  }

  /** Log files by member name; empty unless the members are managed. */
  default Map<String, Path> logs() {
    return Map.of();
  }

  /** Process IDs by member name. Empty unless the members are local and managed. */
  default Map<String, Long> processIds() {
    return Map.of();
  }

  /** The members' CPU allocation; empty unless they are managed. */
  default Optional<MemberCpus> memberCpus() {
    return Optional.empty();
  }

  /** The members' hosts; empty unless the members were started over SSH. */
  default Optional<MemberHosts> hosts() {
    return Optional.empty();
  }

  /** Returns a way to pause and kill members; empty unless they are managed. */
  default Optional<MemberControl> memberControl() {
    return Optional.empty();
  }

  /** Returns a way to add, remove, stop and restart members; empty if unsupported. */
  default Optional<ClusterChanges> changes() {
    return Optional.empty();
  }

  /** Copies the logs of managed members to a directory, for troubleshooting. */
  void keepLogs(Path directory) throws IOException;

  /** Tracks unacknowledged writes for {@link #tidy}. Managed clusters ignore them. */
  default LateWrites lateWrites() {
    return new LateWrites();
  }

  /**
   * Deletes the run's keys from an existing cluster and performs the allowed maintenance. Call this
   * before {@link #close}, and repeat it only if interrupted. Managed clusters need no cleanup.
   *
   * @param hurry whether to wait only briefly for unresponsive members, as after an interrupt
   * @return messages about maintenance performed or left to the operator
   * @throws ClusterException if keys remain or may reappear; a {@link LeftBehindException} if
   *     maintenance was still performed
   */
  default List<String> tidy(boolean hurry) throws ClusterException, InterruptedException {
    return List.of();
  }

  /** Closes the connections, and stops the members if they are managed. */
  @Override
  void close() throws ClusterException;
}
