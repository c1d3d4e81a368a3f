package org.etcdbench.cluster.local;

import java.nio.file.Path;
import java.util.List;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.cpu.CpuLimits;
import org.etcdbench.core.time.Time;

/**
 * A main class for tests to kill. Opens a cluster, prints "ready", and closes the cluster when
 * standard input ends.
 */
final class ClusterOwnerMain {
  static final String READY = "ready";

  private ClusterOwnerMain() {}

  /** Takes the etcd binary, the work root, the guard's name and the number of members. */
  public static void main(String[] args) throws Exception {
    LocalSettings settings =
        EtcdForTests.plain(
            Path.of(args[0]), "a test", List.of(), Path.of(args[1]), Path.of(args[1], "failed"));
    DeathGuard guard = DeathGuard.valueOf(args[2]);
    try (LocalClusters clusters =
            LocalClusters.prepare(settings, CpuLimits.NONE, Time.SYSTEM, Ports.FREE, guard);
        Cluster cluster = clusters.open(Integer.parseInt(args[3]), "held")) {
      System.out.println(cluster.endpoints().isEmpty() ? "no members" : READY);
      System.in.read();
    }
  }
}
