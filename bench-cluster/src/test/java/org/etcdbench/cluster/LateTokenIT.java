package org.etcdbench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.cluster.local.LocalSecurity;
import org.etcdbench.cluster.local.LocalSettings;
import org.etcdbench.core.scenario.PeerDelay;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member rejects a simple token until it has applied the login. */
@QuickSystemTest
class LateTokenIT {
  private static final PeerDelay FAR = new PeerDelay(Duration.ofMillis(100), Duration.ZERO);

  @TempDir(factory = EtcdForTests.TempDirs.class)
  Path temp;

  @Test
  void readsFromFollowersThatLearnOfALoginAfterTheClient() throws Exception {
    LocalSecurity auth = new LocalSecurity(false, true, temp.resolve("secrets"));
    LocalSettings settings =
        EtcdForTests.apart(EtcdForTests.secured(EtcdForTests.any(), temp, auth), FAR);
    try (LocalClusters local = LocalClusters.prepare(settings, Time.SYSTEM);
        Cluster cluster = local.open(3, "far");
        GrpcControlPlane client =
            new GrpcControlPlane(leaderFirst(cluster), cluster.access(), Time.SYSTEM)) {
      // connect now, so that the reads follow the login at once
      client.links().ask(MemberLink::status);
      client.authenticate();

      assertThat(client.links().ask(MemberLink::readHere))
          .extracting(Answer::reason)
          .containsExactly("", "", "");
    }
  }

  /** The first member handles the login. */
  private static List<Endpoint> leaderFirst(Cluster cluster) throws ClusterException {
    String leader = cluster.control().leadership().leader();
    return cluster.endpoints().stream()
        .sorted(Comparator.comparing(member -> !member.member().equals(leader)))
        .toList();
  }
}
