package org.etcdbench.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An existing member with a limit of 256 open files and an escape character in its name. */
@QuickSystemTest
class UnusualMemberIT {
  @TempDir(factory = EtcdForTests.TempDirs.class)
  private static Path workRoot;

  private static LocalClusters clusters;
  private static Cluster cluster;

  @BeforeAll
  static void startMember() throws Exception {
    Path wrapper = workRoot.resolve("limited-etcd");
    Files.writeString(
        wrapper,
        """
        #!/bin/bash
        ulimit -n 256
        exec '%s' "${@/=m1/=m\0331}"
        """
            .formatted(EtcdForTests.any().path()));
    Files.setPosixFilePermissions(wrapper, PosixFilePermissions.fromString("rwx------"));
    clusters =
        LocalClusters.prepare(
            EtcdForTests.plain(
                wrapper, "test", List.of(), workRoot.resolve("work"), workRoot.resolve("failed")),
            Time.SYSTEM);
    cluster = clusters.open(1, "unusual");
  }

  @AfterAll
  static void stopMember() throws Exception {
    cluster.close();
    clusters.close();
  }

  private static Bench puts(int connections) {
    return EtcdBench.existing(cluster.endpoints().get(0).uri().toString())
        .measure("put")
        .runs(1)
        .set("load", connections + "/" + connections)
        .set("stop-if", "never")
        .set("generator-warmup", "0s")
        .set("warmup.iterations", 0)
        .set("measurement.iterations", 1)
        .set("measurement.requests", 200);
  }

  @Test
  void refusesMoreConnectionsThanTheMemberAccepts() {
    assertThatThrownBy(puts(107)::run)
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("107", "m?1", "256", "106");
  }

  @Test
  void measuresAMemberWithAControlCharacterInItsName() {
    assertThat(puts(10).run().row("put").details().ok().count()).isEqualTo(200);
  }
}
