package org.etcdbench.jmh.sizes;

import java.util.Optional;
import org.etcdbench.cluster.ClusterProvider;
import org.etcdbench.core.result.ClusterKind;
import org.etcdbench.core.result.MemberCpus;

/** Describes its clusters like another provider, but may start them differently. */
interface ForwardingClusters extends ClusterProvider {

  ClusterProvider clusters();

  @Override
  default String describe() {
    return clusters().describe();
  }

  @Override
  default Optional<ClusterKind> kind() {
    return clusters().kind();
  }

  @Override
  default String etcdOrigin() {
    return clusters().etcdOrigin();
  }

  @Override
  default String dataFileSystem() {
    return clusters().dataFileSystem();
  }

  @Override
  default Optional<MemberCpus> memberCpus() {
    return clusters().memberCpus();
  }

  @Override
  default void close() {
    clusters().close();
  }
}
