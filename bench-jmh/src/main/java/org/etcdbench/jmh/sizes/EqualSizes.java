package org.etcdbench.jmh.sizes;

import java.util.Optional;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.ClusterProvider;

/** Starts three members whatever size is requested, so that the true ratio between sizes is 1. */
record EqualSizes(ClusterProvider clusters) implements ForwardingClusters {

  private static final int MEMBERS = 3;

  @Override
  public Optional<ClusterProvider> onOneCpu() throws InterruptedException {
    return clusters.onOneCpu().map(EqualSizes::new);
  }

  @Override
  public Cluster open(int members, String name) throws ClusterException, InterruptedException {
    return clusters.open(MEMBERS, name);
  }
}
