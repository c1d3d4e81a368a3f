package org.etcdbench.jmh.sizes;

import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.ClusterProvider;
import org.etcdbench.core.result.MemberStatus;

/**
 * Places the members of the estimate's extra runs differently: the leaders move to the first CPU,
 * and all followers stay on the last.
 *
 * @param extraRuns whether these are the clusters of the extra runs
 */
record LeadersApart(ClusterProvider clusters, boolean extraRuns) implements ForwardingClusters {

  @Override
  public Optional<ClusterProvider> onOneCpu() throws InterruptedException {
    return clusters.onOneCpu().map(oneCpu -> new LeadersApart(oneCpu, true));
  }

  @Override
  public Cluster open(int members, String name) throws ClusterException, InterruptedException {
    Cluster cluster = clusters.open(members, name);
    if (extraRuns) {
      String leader =
          cluster.control().statuses().stream()
              .filter(MemberStatus::leader)
              .findFirst()
              .orElseThrow()
              .name();
      moveToFirstCpu(Objects.requireNonNull(cluster.processIds().get(leader)));
    }
    return cluster;
  }

  private static void moveToFirstCpu(long pid) throws ClusterException, InterruptedException {
    ProcessBuilder taskset =
        new ProcessBuilder("taskset", "--all-tasks", "--cpu-list", "--pid", "0", Long.toString(pid))
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    try {
      if (taskset.start().waitFor() != 0) {
        throw new ClusterException("taskset cannot move the leader to CPU 0");
      }
    } catch (IOException e) {
      throw new ClusterException("cannot run taskset: " + e.getMessage(), e);
    }
  }
}
