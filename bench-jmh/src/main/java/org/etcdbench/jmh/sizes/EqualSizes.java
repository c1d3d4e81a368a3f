package org.etcdbench.jmh.sizes;

import java.util.Optional;
import org.etcdbench.core.cluster.Cluster;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.cluster.ClusterProvider;
import org.etcdbench.core.result.ClusterKind;
import org.etcdbench.core.result.MemberCpus;

/** Starts three members whatever size is requested, so that the true ratio between sizes is 1. */
record EqualSizes(ClusterProvider clusters) implements ClusterProvider {

  private static final int MEMBERS = 3;

  @Override
  public String describe() {
    return clusters.describe();
  }

  @Override
  public Optional<ClusterKind> kind() {
    return clusters.kind();
  }

  @Override
  public String etcdOrigin() {
    return clusters.etcdOrigin();
  }

  @Override
  public String dataFileSystem() {
    return clusters.dataFileSystem();
  }

  @Override
  public Optional<MemberCpus> memberCpus() {
    return clusters.memberCpus();
  }

  @Override
  public Optional<ClusterProvider> onOneCpu() throws InterruptedException {
    return clusters.onOneCpu().map(EqualSizes::new);
  }

  @Override
  public Cluster open(int members, String name) throws ClusterException, InterruptedException {
    return clusters.open(MEMBERS, name);
  }

  @Override
  public void close() {
    clusters.close();
  }
}
