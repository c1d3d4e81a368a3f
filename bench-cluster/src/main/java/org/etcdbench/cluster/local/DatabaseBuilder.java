package org.etcdbench.cluster.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.DatabaseImages;
import org.etcdbench.cluster.binary.EtcdBinary;
import org.etcdbench.core.scenario.MemberMachine;
import org.etcdbench.core.time.Time;

/**
 * Fills a database on a single member that does not sync, and keeps its file.
 *
 * @param failedLogs where the member's log is kept if it does not start
 */
public record DatabaseBuilder(EtcdBinary etcd, Path failedLogs, Time time) {
  /**
   * Builds the file.
   *
   * @param scratch a directory on the target's file system
   */
  void build(Path target, Path scratch, long expectedBytes, DatabaseImages.Filler filler)
      throws ClusterException, IOException, InterruptedException {
    // frequent raft snapshots let the member drop its log from memory and from the disk
    List<String> args =
        new ArrayList<>(
            List.of(
                "--snapshot-count=1000",
                "--max-wals=1",
                LocalSettings.QUOTA_OPTION
                    + (LocalSettings.DEFAULT_QUOTA_BYTES + 2 * expectedBytes)));
    if (!etcd.alwaysSyncs()) {
      args.add("--unsafe-no-fsync");
    }
    LocalSettings settings =
        new LocalSettings(
            etcd.path(),
            etcd.origin(),
            args,
            scratch,
            failedLogs,
            null,
            MemberMachine.SHARED,
            Map.of());
    try (LocalClusters clusters = LocalClusters.prepare(settings, time);
        LocalCluster cluster = clusters.startAlone("database")) {
      filler.fill(cluster.control());
      Path database = cluster.stopAndGetDatabase();
      DatabaseDetacher.detach(database);
      Files.move(database, target, StandardCopyOption.ATOMIC_MOVE);
    }
  }
}
