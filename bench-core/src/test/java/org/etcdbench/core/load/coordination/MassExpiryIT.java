package org.etcdbench.core.load.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.RawEtcd;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.cluster.local.LocalSettings;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.driver.DriverSamples;
import org.etcdbench.core.driver.Drivers;
import org.etcdbench.core.driver.coordination.Coordinator;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.time.ManualTime;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.Await;
import org.etcdbench.testing.tier.SystemTest;
import org.etcdbench.testing.tier.TimingTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests simultaneous lease expiry. etcd expires up to 500 leases every 500 ms. */
@SystemTest
class MassExpiryIT {
  /** Long enough that renewals survive a stall of the machine. */
  private static final Duration TTL = Duration.ofSeconds(9);

  private static LocalClusters clusters;
  private static Cluster cluster;
  private static Endpoint leader;

  @BeforeAll
  static void open() throws Exception {
    LocalSettings settings =
        EtcdForTests.settings(EtcdForTests.any(), EtcdForTests.workRoot("MassExpiryIT"));
    clusters = LocalClusters.prepare(settings, Time.SYSTEM);
    cluster = clusters.open(1, "expiry");
    leader = cluster.endpoints().get(0);
  }

  @AfterAll
  static void close() throws Exception {
    if (cluster != null) {
      cluster.close();
      clusters.close();
    }
  }

  /** Collects each lease's expiry time and delay. */
  private static final class Expirations implements MassExpiry.Ends {
    final Queue<Long> atNs = new ConcurrentLinkedQueue<>();
    final Queue<Long> lateNs = new ConcurrentLinkedQueue<>();
    final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    final Queue<Integer> leftWhileReporting = new ConcurrentLinkedQueue<>();
    volatile IntSupplier left = () -> 0;

    @Override
    public void ended(long at, long late) {
      leftWhileReporting.add(left.getAsInt());
      atNs.add(at);
      lateNs.add(late);
    }

    @Override
    public void failed(Throwable why) {
      failures.add(why);
    }
  }

  private static Expirations end(int count, DriverKind kind) throws Exception {
    Expirations seen = new Expirations();
    BrokenPromises broken = new BrokenPromises();
    try (Driver driver = Drivers.open(kind, DriverSamples.settings(Duration.ofSeconds(10)));
        Connection connection = driver.connect(leader)) {
      connection.ready().toCompletableFuture().get(10, TimeUnit.SECONDS);
      try (MassExpiry expiry =
          new MassExpiry(
              List.of(connection.coordinator()), TTL, "/expiry/", seen, broken, Time.SYSTEM)) {
        while (!expiry.holdMore(count)) {
          // Keep granting until the target is reached.
        }
        expiry.letGo();
        Await.until("the end of all leases", () -> expiry.left() == 0);
        assertThat(broken.sentence()).isEmpty();
      }
    }
    assertThat(seen.failures).isEmpty();
    assertThat(seen.lateNs).hasSize(count);
    return seen;
  }

  @ParameterizedTest
  @EnumSource(names = {"LEAN", "JETCD"})
  void seesEachLeaseEndOnce(DriverKind kind) throws Exception {
    assertThat(end(20, kind).atNs).hasSize(20);
  }

  @Test
  void reportsALeaseThatEndsBeforeItsTime() throws Exception {
    Expirations seen = new Expirations();
    BrokenPromises broken = new BrokenPromises();

    revokeTheOnlyLease("/early/", Duration.ofMinutes(59), seen, broken);

    assertThat(broken.sentence())
        .contains("a lease with a TTL of 3600 s expired 3540.0 s after it was renewed");
    assertThat(seen.lateNs).containsExactly(0L);
  }

  @Test
  void measuresHowLongAfterItsTimeALeaseEnds() throws Exception {
    Expirations seen = new Expirations();
    BrokenPromises broken = new BrokenPromises();

    revokeTheOnlyLease("/late/", Duration.ofMinutes(62), seen, broken);

    assertThat(broken.sentence()).isEmpty();
    assertThat(seen.lateNs).containsExactly(Duration.ofMinutes(2).toNanos());
  }

  @Test
  void countsALeaseAsLeftUntilItsEndIsReported() throws Exception {
    Expirations seen = new Expirations();

    revokeTheOnlyLease("/last/", Duration.ofHours(1), seen, new BrokenPromises());

    assertThat(seen.leftWhileReporting).containsExactly(1);
  }

  /** Revokes a lease of one hour when a manual clock shows this time since its last renewal. */
  private static void revokeTheOnlyLease(
      String prefix, Duration after, Expirations seen, BrokenPromises broken) throws Exception {
    ManualTime time = new ManualTime();
    try (RawEtcd raw = new RawEtcd(leader);
        Driver driver =
            Drivers.open(DriverKind.LEAN, DriverSamples.settings(Duration.ofSeconds(10)));
        Connection connection = driver.connect(leader);
        Coordinator other = connection.coordinator();
        MassExpiry expiry =
            new MassExpiry(
                List.of(connection.coordinator()),
                Duration.ofHours(1),
                prefix,
                seen,
                broken,
                time)) {
      seen.left = expiry::left;
      expiry.holdMore(1);
      expiry.letGo();
      time.advance(after);

      other.revoke(raw.under(prefix).get(0).getLease()).get();

      Await.until("the deletion of its key", () -> !seen.lateNs.isEmpty());
    }
  }

  /** {@link #measuresHowLongAfterItsTimeALeaseEnds} checks the figures on a manual clock. */
  @Test
  @TimingTest
  void takesASecondForAThousandLeases() throws Exception {
    List<Long> atNs = new ArrayList<>(end(2500, DriverKind.LEAN).atNs);

    double seconds = (atNs.get(atNs.size() - 1) - atNs.get(0)) / 1e9;
    // Five batches, the first at time zero. The upper bound allows for a busy machine.
    assertThat(seconds).isBetween(1.7, 6.0);
  }

  /** {@link #seesEachLeaseEndOnce} checks the count. */
  @Test
  @TimingTest
  void isSeenThroughJetcdToo() throws Exception {
    Expirations seen = end(100, DriverKind.JETCD);

    assertThat(seen.lateNs).allMatch(late -> late < TimeUnit.SECONDS.toNanos(4));
  }

  @Test
  void revokesUnexpiredLeasesWithoutReportingThem() throws Exception {
    Expirations seen = new Expirations();
    BrokenPromises broken = new BrokenPromises();
    try (RawEtcd raw = new RawEtcd(leader);
        Driver driver =
            Drivers.open(DriverKind.LEAN, DriverSamples.settings(Duration.ofSeconds(10)));
        Connection connection = driver.connect(leader)) {
      long before = raw.leases();
      try (MassExpiry expiry =
          new MassExpiry(
              List.of(connection.coordinator()),
              Duration.ofHours(1),
              "/kept/",
              seen,
              broken,
              Time.SYSTEM)) {
        expiry.holdMore(50);
        expiry.letGo();
        assertThat(raw.under("/kept/")).hasSize(50);
      }

      assertThat(raw.leases()).isEqualTo(before);
      assertThat(raw.under("/kept/")).isEmpty();
    }
    assertThat(broken.sentence()).isEmpty();
    assertThat(seen.lateNs).isEmpty();
    assertThat(seen.failures).isEmpty();
  }
}
