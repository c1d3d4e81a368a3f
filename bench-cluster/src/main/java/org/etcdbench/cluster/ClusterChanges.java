package org.etcdbench.cluster;

import java.nio.file.Path;
import java.util.List;
import org.etcdbench.cluster.grpc.Endpoint;

/**
 * Administrative operations on a managed cluster. Thread-safe.
 *
 * <p>A name that is not in {@link #members()} causes an {@link IllegalArgumentException}. If etcd
 * rejects an operation, for example with too few healthy members, the {@link ClusterException}
 * includes its reason.
 *
 * @see MemberControl for fault injection
 */
public interface ClusterChanges {

  /** Returns the current members, running or not, in the order they joined. */
  List<Endpoint> members();

  /** Adds a member as a learner and starts it; returns as soon as its process runs. */
  Endpoint add() throws ClusterException, InterruptedException;

  /** Makes a learner a voter. */
  void promote(String member) throws ClusterException, InterruptedException;

  /** Removes a member from the cluster and stops its process. */
  void remove(String member) throws ClusterException, InterruptedException;

  /** Transfers leadership to a member. */
  void moveLeader(String to) throws ClusterException, InterruptedException;

  /** Stops a member gracefully and waits for it to exit. */
  void stop(String member) throws ClusterException, InterruptedException;

  /** Restarts a stopped member with its data; returns as soon as its process runs. */
  void start(String member) throws ClusterException, InterruptedException;

  /** Like {@link #start}, but switches the member permanently to another etcd binary. */
  void startWith(Path etcd, String member) throws ClusterException, InterruptedException;

  /**
   * Partitions these members from their peers, replacing any earlier partition. Clients can still
   * reach every member.
   *
   * @param members empty to heal the partition
   */
  void cutOff(List<String> members) throws ClusterException, InterruptedException;

  /** Defragments a member and waits for completion. */
  void defragment(String member) throws ClusterException, InterruptedException;

  /** Compacts the history of all keys and waits for completion. */
  void compact() throws ClusterException, InterruptedException;

  /** Streams a snapshot from a member and returns its size in bytes. */
  long snapshot(String member) throws ClusterException, InterruptedException;
}
