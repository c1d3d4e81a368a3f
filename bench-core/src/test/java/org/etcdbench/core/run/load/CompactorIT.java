package org.etcdbench.core.run.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.RawEtcd;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.driver.DriverSamples;
import org.etcdbench.core.driver.Drivers;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.PeriodicCompaction;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.Await;
import org.junit.jupiter.api.Test;

class CompactorIT {
  private static final PeriodicCompaction KEEPS_ONE =
      new PeriodicCompaction(Duration.ofMillis(100), 1);

  @Test
  void countsOnlyTheCompactionsThatEtcdAccepts() throws Exception {
    try (LocalClusters clusters = EtcdForTests.clusters("compactor");
        Cluster cluster = clusters.open(1, "compactor");
        Driver driver = Drivers.open(DriverKind.LEAN, DriverSamples.settings(Await.LIMIT))) {
      Endpoint member = cluster.endpoints().get(0);
      try (RawEtcd raw = new RawEtcd(member);
          Compactor compactor =
              new Compactor(driver.storage(member), KEEPS_ONE, "key", Time.SYSTEM)) {
        raw.put("key", "1");
        raw.put("key", "2");
        raw.put("key", "3");
        raw.compact(raw.revision());

        compactor.start();
        Await.until("the refused compaction", () -> raw.started("Compact") == 2);
        assertThat(compactor.accepted()).isEmpty();

        // The next revision to compact is the one that the other client compacted.
        raw.put("key", "4");
        Await.until("the second refused compaction", () -> raw.started("Compact") == 3);
        raw.put("key", "5");
        Await.until("the accepted compaction", () -> raw.started("Compact") == 4);
        assertThat(compactor.accepted()).hasSize(1);
        assertThat(compactor.failure()).isEmpty();
      }
    }
  }
}
