package org.etcdbench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.cluster.local.LocalSettings;
import org.etcdbench.core.scenario.CpuShare;
import org.etcdbench.core.scenario.MemberDelays;
import org.etcdbench.core.scenario.MemberMachine;
import org.etcdbench.core.scenario.Pairing;
import org.etcdbench.core.scenario.PeerDelay;
import org.etcdbench.core.scenario.WhatIf;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.Await;
import org.etcdbench.testing.RecordBuilder;
import org.etcdbench.testing.tier.Components;
import org.etcdbench.testing.tier.SystemTest;
import org.etcdbench.testing.tier.TimingTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Round trips to the leader m1 while another client writes, and each sync of m3 takes 60 ms. */
class ReadTimesIT {
  @TempDir(factory = EtcdForTests.TempDirs.class)
  private Path directory;

  private LocalClusters clusters(PeerDelay apart) throws Exception {
    Components.program("strace");
    LocalSettings plain = EtcdForTests.syncing(EtcdForTests.any(), directory);
    WhatIf slow =
        new WhatIf(
            new MemberDelays(List.of(MemberDelays.Entry.parse("m3=60ms"))),
            MemberDelays.NONE,
            "m1");
    return LocalClusters.prepare(
        RecordBuilder.copyOf(plain)
            .with(LocalSettings::workRoot, directory)
            .with(
                LocalSettings::machine,
                new MemberMachine(CpuShare.Rule.SHARED, apart, Pairing.ALTERNATING, slow))
            .build(),
        Time.SYSTEM);
  }

  private Map<String, Double> roundTripsMs(PeerDelay apart) throws Exception {
    ExecutorService thread = Executors.newSingleThreadExecutor();
    AtomicBoolean done = new AtomicBoolean();
    CountDownLatch writing = new CountDownLatch(5);
    try (LocalClusters clusters = clusters(apart);
        Cluster cluster = clusters.open(3, "theirs");
        GrpcControlPlane other =
            new GrpcControlPlane(
                cluster.endpoints().subList(0, 1), cluster.access(), Time.SYSTEM)) {
      Future<?> writes =
          thread.submit(
              () -> {
                while (!done.get()) {
                  other.writeHistory(1, index -> new byte[] {'k'}, index -> new byte[1]);
                  writing.countDown();
                }
                return null;
              });
      Await.until("the other client's writes", () -> writing.getCount() == 0 || writes.isDone());
      Map<String, Double> tripsMs = cluster.control().roundTrips("m1").orElseThrow().toLeaderMs();
      done.set(true);
      writes.get();
      return tripsMs;
    } finally {
      thread.shutdownNow();
    }
  }

  @Test
  @SystemTest
  void findsTheDistanceOfAFastAndOfASlowMemberUnderWrites() throws Exception {
    assertThat(roundTripsMs(new PeerDelay(Duration.ofMillis(40), Duration.ZERO)))
        .containsOnlyKeys("m2", "m3")
        .allSatisfy((member, ms) -> assertThat(ms).isGreaterThan(30));
  }

  @Test
  @TimingTest
  void aSlowMemberIsNearUnderWrites() throws Exception {
    assertThat(roundTripsMs(PeerDelay.NONE).get("m3")).isLessThan(5);
  }
}
