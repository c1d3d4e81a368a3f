package org.etcdbench.core.cluster;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongFunction;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.RoundTrips;

/** Asks and tells the members what is not load. Safe for use by several threads. */
public interface ControlPlane {

  /** What each member says of itself; members that do not answer are among them. */
  List<MemberStatus> statuses();

  /**
   * Who leads.
   *
   * @throws ClusterException if the members that answer know no leader, or do not agree
   */
  Leadership leadership() throws ClusterException;

  /**
   * Writes pairs number 0 to count − 1, many at a time: data that must be there before a
   * measurement.
   */
  void prefill(long count, LongFunction<byte[]> keys, LongFunction<byte[]> values)
      throws ClusterException;

  /**
   * Deletes all keys that begin with this, which must be ours: what an earlier load left of keys
   * that come and go.
   */
  default void clear(String prefix) throws ClusterException {}

  /** The same as {@link #prefill}, with a revision for each pair, as clients leave them. */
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
