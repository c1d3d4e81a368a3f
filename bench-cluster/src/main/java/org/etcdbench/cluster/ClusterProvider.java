package org.etcdbench.cluster;

import java.nio.file.Path;
import java.util.Optional;
import org.etcdbench.core.result.ClusterKind;
import org.etcdbench.core.result.HostSetup;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.result.PeerDelayResult;
import org.etcdbench.core.scenario.WhatIf;

/** Starts managed clusters or connects to an existing one. */
public interface ClusterProvider extends AutoCloseable {

  /** Returns a one-line description for the result. */
  String describe();

  /** Where the members run and how they are secured; empty if unspecified. */
  default Optional<ClusterKind> kind() {
    return Optional.empty();
  }

  /** How the etcd binary was found; empty for an existing cluster. */
  String etcdOrigin();

  /** The ID of the members' image, as {@code sha256:...}; empty unless they are containers. */
  default Optional<String> imageId() {
    return Optional.empty();
  }

  /** The file system type of the data directories; empty for an existing cluster. */
  String dataFileSystem();

  /** The simulated network delay between members, if any. */
  default Optional<PeerDelayResult> peerDelay() {
    return Optional.empty();
  }

  /** The members' CPU allocation; empty unless they are managed. */
  default Optional<MemberCpus> memberCpus() {
    return Optional.empty();
  }

  /**
   * Opens a cluster of this size. A managed cluster is started afresh.
   *
   * @param name the run name, unique within the invocation, made of {@code [A-Za-z0-9_.:-]}
   * @throws ClusterException if the cluster is unavailable or unfit for measurement
   */
  Cluster open(int members, String name) throws ClusterException, InterruptedException;

  /** Like {@link #open(int, String)}, but ignores the limits in {@link #memberCpus}. */
  default Cluster openUnlimited(int members, String name)
      throws ClusterException, InterruptedException {
    return open(members, name);
  }

  /**
   * Returns a view of this provider that runs all members of all clusters on the same CPU; empty if
   * that is not possible. The view needs no closing, and ends with this provider.
   */
  default Optional<ClusterProvider> onOneCpu() throws InterruptedException {
    return Optional.empty();
  }

  /** Whether {@link #onOneCpu} turns off the members' syncs; empty until that is decided. */
  default Optional<Boolean> oneCpuWithoutSyncs() {
    return Optional.empty();
  }

  /**
   * The same as {@link #open(int, String)}, for a provider that places each repetition differently.
   *
   * @param repetition from 1
   */
  default Cluster open(int members, String name, int repetition)
      throws ClusterException, InterruptedException {
    return open(members, name);
  }

  /**
   * A new cluster whose members each start from a copy of a database.
   *
   * @param database from {@link DatabaseImages}
   * @throws ClusterException also if the provider cannot give files to its members
   */
  default Cluster restore(ClusterRequest request, Path database)
      throws ClusterException, InterruptedException {
    throw new ClusterException("cannot restore a database to " + describe());
  }

  /** Whether members would treat a file from {@link DatabaseImages} like one of their own. */
  default boolean canRestore(Path database) throws ClusterException {
    return true;
  }

  /** The simulated conditions that deliberately make members unequal. */
  default WhatIf whatIf() {
    return WhatIf.NONE;
  }

  /** The hosts that members are started on over SSH; empty for other members. */
  default Optional<HostSetup> hosts() {
    return Optional.empty();
  }

  /** Releases shared resources. Close all clusters first. */
  @Override
  void close();
}
