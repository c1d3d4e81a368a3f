package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.RawEtcd;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a lock load against a member that allows few streams per connection. */
class LockWaitersIT {
  @TempDir(factory = EtcdForTests.TempDirs.class)
  private Path directory;

  @Test
  @QuickSystemTest
  void refusesTooManyWaitersBeforeAnyWriteAndRunsWithTheAdvisedConnections() throws Exception {
    try (LocalClusters clusters =
            LocalClusters.prepare(
                EtcdForTests.settings(EtcdForTests.any(), directory, "--max-concurrent-streams=10"),
                Time.SYSTEM);
        Cluster cluster = clusters.open(1, "theirs");
        RawEtcd raw = new RawEtcd(cluster.endpoints().get(0))) {
      long revision = raw.revision();

      CliRun refused = stm(cluster, 1).endsWith(ExitCode.FAILED);

      assertThat(refused.err().replace('\n', ' '))
          .contains("at most 10 concurrent streams", "at least 2 connections");
      assertThat(raw.revision()).isEqualTo(revision);
      stm(cluster, 2).measures(directory.resolve("conns-2"));
    }
  }

  private CliRun stm(Cluster cluster, int conns) {
    return CliRun.runBare(
        "benchmark",
        "--endpoints=" + cluster.endpoints().get(0).uri().getAuthority(),
        "--stop-if=max>1m",
        "--conns=" + conns,
        "--clients=11",
        "stm",
        "--stm-locker=lock-client",
        "--total=30",
        "--out=" + directory.resolve("conns-" + conns));
  }
}
