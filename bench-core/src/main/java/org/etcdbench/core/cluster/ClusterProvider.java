package org.etcdbench.core.cluster;

import java.nio.file.Path;
import java.util.Optional;
import org.etcdbench.core.result.ClusterKind;
import org.etcdbench.core.result.HostSetup;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.result.PeerDelayResult;
import org.etcdbench.core.scenario.WhatIf;

/** Where clusters come from. */
public interface ClusterProvider extends AutoCloseable {

  /** Where they come from, as one line for the result. */
  String describe();

  /** Where they run and how they are secured; empty if only {@link #describe} says so. */
  default Optional<ClusterKind> kind() {
    return Optional.empty();
  }

  /** How the etcd binary was found; empty for members that were there before. */
  String etcdOrigin();

  /** Type of the file system that members of ours write to; empty for others. */
  String dataFileSystem();

  /** How far members of ours are kept from each other; empty where nobody keeps them apart. */
  default Optional<PeerDelayResult> peerDelay() {
    return Optional.empty();
  }

  /** How much of the machine's CPUs members of ours can use; empty for others. */
  default Optional<MemberCpus> memberCpus() {
    return Optional.empty();
  }

  /**
   * A cluster of this size: a fresh one where clusters are ours.
   *
   * @param members cluster size
   * @param name of the run, unique within the invocation, made of {@code [A-Za-z0-9_.:-]}
   * @throws ClusterException if it cannot be had or is not fit to be measured
   */
  Cluster open(int members, String name) throws ClusterException, InterruptedException;

  /**
   * The same as {@link #open(int, String)}, with members that share all CPUs whatever {@link
   * #memberCpus} says.
   */
  default Cluster openUnlimited(int members, String name)
      throws ClusterException, InterruptedException {
    return open(members, name);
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

  /** How members are made unequal on purpose. */
  default WhatIf whatIf() {
    return WhatIf.NONE;
  }

  /** The hosts that members are started on over SSH; empty for other members. */
  default Optional<HostSetup> hosts() {
    return Optional.empty();
  }

  /** Removes what was prepared for clusters, which must have been closed before. */
  @Override
  void close();
}
