package org.etcdbench.cluster;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongFunction;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.RoundTrips;

/** Status, setup and maintenance requests, separate from the load. Thread-safe. */
public interface ControlPlane {

  /** Returns the status of every member, including unresponsive ones. */
  List<MemberStatus> statuses();

  /**
   * Returns the current leader and term.
   *
   * @throws ClusterException if the responding members have no leader or disagree
   */
  Leadership leadership() throws ClusterException;

  /** Writes key-value pairs 0 to count − 1 in batches, before a measurement. */
  void prefill(long count, LongFunction<byte[]> keys, LongFunction<byte[]> values)
      throws ClusterException;

  /** Deletes the keys that an earlier load left under a prefix owned by the benchmark. */
  default void clear(String prefix) throws ClusterException {}

  /** Like {@link #prefill}, but creates one revision per pair, as ordinary clients do. */
  default void writeHistory(long count, LongFunction<byte[]> keys, LongFunction<byte[]> values)
      throws ClusterException {
    prefill(count, keys, values);
  }

  /** Drops the history before a revision, and waits until the members have freed its pages. */
  default void compact(long revision) throws ClusterException {
    throw new ClusterException("this cluster cannot be compacted");
  }

  /** The newest revision that a member knows; 0 where nothing is stored. */
  default long revision() {
    return statuses().stream()
        .mapToLong(status -> Objects.requireNonNullElse(status.revision(), 0L))
        .max()
        .orElse(0);
  }

  /**
   * Measures the round trip from each member to the leader with a few reads.
   *
   * @return empty if that is not possible, as when a member does not respond
   */
  default Optional<RoundTrips> roundTrips(String leader) throws InterruptedException {
    return Optional.empty();
  }
}
