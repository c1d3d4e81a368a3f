package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.MemberLink;
import org.etcdbench.cluster.SlowLink;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.Await;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A stopped process stands for a client that gets no CPU time on a busy machine. */
@QuickSystemTest
class BusyClientIT {
  @TempDir private Path directory;

  @Test
  void reportsAHealthyMemberIfTheClientStallsWhileItConnects() throws Exception {
    try (LocalClusters local = EtcdForTests.clusters("busy-client");
        Cluster cluster = local.open(1, "healthy");
        SlowLink link = SlowLink.to(cluster.endpoints().get(0).uri())) {
      Runnable release = link.holdConnections();
      try (Child health =
          Child.start(directory, "cluster", "health", "--endpoints", link.url().toString())) {
        Await.until("the connection", link::used);

        health.signal("STOP");
        // the length of the fault, which must exceed the request timeout
        Time.SYSTEM.sleep(MemberLink.ASKED.plusSeconds(1));
        release.run();
        health.signal("CONT");

        assertThat(health.exitWithin(Await.LIMIT)).as(health.out()).isEqualTo(ExitCode.OK);
      }
    }
  }
}
