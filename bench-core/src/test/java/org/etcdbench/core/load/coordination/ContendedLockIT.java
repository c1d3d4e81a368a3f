package org.etcdbench.core.load.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.RawEtcd;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.core.load.coordination.CoordinatedLoad.Measured;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.testing.tier.SystemTest;
import org.etcdbench.testing.tier.TimingTest;
import org.junit.jupiter.api.Test;

/**
 * Each lock waiter watches only its predecessor, so a handover costs one commit and a few reads
 * regardless of queue length. This holds if the queue wait exceeds the 100 ms interval at which
 * members sync new watchers of past revisions.
 */
@SystemTest
class ContendedLockIT {
  private static final IterationLength LENGTH = new IterationLength.Time(Duration.ofSeconds(3));

  @Test
  void aHandoverWakesOneClientHoweverManyWait() throws Exception {
    int handovers = 120;
    int clients = 40;
    try (LocalClusters clusters = EtcdForTests.clusters("ContendedLockIT");
        Cluster cluster = clusters.open(1, "counted");
        RawEtcd raw = new RawEtcd(cluster.endpoints().get(0))) {
      CoordinatedLoad load = new CoordinatedLoad(cluster, DriverKind.LEAN, Duration.ofMinutes(1));

      Measured measured =
          load.run(Operation.LOCK, clients, 1, new IterationLength.Requests(handovers, false));

      assertThat(measured.broken()).isEmpty();
      long releases = raw.counter("etcd_mvcc_delete_total");
      assertThat(releases).isGreaterThanOrEqualTo(handovers);
      // At the end the waiters give up in any order, and each may see every waiter ahead of it
      // leave. If all waiters watched the holder, there would be 39 x 120 = 4,680 events.
      int whileGivingUp = clients * (clients - 1) / 2;
      assertThat(raw.counter("etcd_debugging_mvcc_events_total"))
          .isLessThanOrEqualTo(releases + whileGivingUp);
    }
  }

  /** {@link #aHandoverWakesOneClientHoweverManyWait} counts the work instead of timing it. */
  @Test
  @TimingTest
  void isHandedOverAsOftenHoweverManyWait() throws Exception {
    try (LocalClusters clusters = EtcdForTests.clusters("ContendedLockIT");
        Cluster cluster = clusters.open(3, "contended")) {
      CoordinatedLoad load = new CoordinatedLoad(cluster, DriverKind.LEAN, Duration.ofMinutes(1));

      Measured few = load.run(Operation.LOCK, 120, 1, LENGTH);
      Measured many = load.run(Operation.LOCK, 300, 1, LENGTH);

      assertThat(many.perSecond() / few.perSecond()).isBetween(0.6, 1.7);
      // Handovers take up nearly all of the time.
      assertThat(few.perSecond() * few.meanMs() / 1000).isBetween(0.6, 1.01);
      assertThat(many.perSecond() * many.meanMs() / 1000).isBetween(0.6, 1.01);
    }
  }
}
