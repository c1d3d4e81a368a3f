package org.etcdbench.core.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.etcdbench.core.cluster.Cluster;
import org.etcdbench.core.cluster.EtcdForTests;
import org.etcdbench.core.cluster.local.LocalClusters;
import org.etcdbench.core.coordination.CoordinatedLoad.Measured;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Operation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Each client that waits for a lock watches only the one before it, so a handover costs a commit
 * and some reads however many wait: the rate of one lock follows from that. That holds of a line
 * that takes longer than the 100 ms after which members turn to a new watcher of a past revision.
 */
@Tag("measures")
class ContendedLockIT {
  private static final IterationLength LENGTH = new IterationLength.Time(Duration.ofSeconds(3));

  @Test
  void isHandedOverAsOftenHoweverManyWait() throws Exception {
    try (LocalClusters clusters = EtcdForTests.clusters("ContendedLockIT");
        Cluster cluster = clusters.open(3, "contended")) {
      CoordinatedLoad load = new CoordinatedLoad(cluster, DriverKind.LEAN, Duration.ofMinutes(1));

      Measured few = load.run(Operation.LOCK, 120, 1, LENGTH);
      Measured many = load.run(Operation.LOCK, 300, 1, LENGTH);

      assertThat(many.perSecond() / few.perSecond()).isBetween(0.6, 1.7);
      // the lock is nearly always on its way from one client to the next
      assertThat(few.perSecond() * few.meanMs() / 1000).isBetween(0.6, 1.01);
      assertThat(many.perSecond() * many.meanMs() / 1000).isBetween(0.6, 1.01);
    }
  }
}
