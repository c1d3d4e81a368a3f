package org.etcdbench.core.load.coordination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.RawEtcd;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.core.load.coordination.CoordinatedLoad.Measured;
import org.etcdbench.core.result.OutcomeResult;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.testing.tier.SystemTest;
import org.etcdbench.testing.tier.TimingTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests lease, lock and election operations on real members, with both drivers. */
class CoordinatedDriverIT {
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Duration SHORTEST = Duration.ofSeconds(2);

  private static LocalClusters clusters;
  private static Cluster cluster;

  @BeforeAll
  static void open() throws Exception {
    clusters = EtcdForTests.clusters("CoordinatedDriverIT");
    cluster = clusters.open(3, "coordinated");
  }

  @AfterAll
  static void close() throws Exception {
    cluster.close();
    clusters.close();
  }

  private static IterationLength requests(int count) {
    return new IterationLength.Requests(count, false);
  }

  private static long leases() throws Exception {
    String leader = cluster.control().leadership().leader();
    try (RawEtcd raw =
        new RawEtcd(
            cluster.endpoints().stream()
                .filter(member -> member.member().equals(leader))
                .findFirst()
                .orElseThrow())) {
      return raw.leases();
    }
  }

  private static void assertAllIsWell(Measured measured) {
    assertThat(measured.broken()).isEmpty();
    assertThat(measured.result().stopped()).isEmpty();
    assertThat(measured.result().unanswered()).isZero();
    assertThat(measured.result().recording().outcomes())
        .extracting(OutcomeResult::outcome)
        .containsExactly(Outcome.OK);
  }

  @ParameterizedTest
  @EnumSource(names = {"LEAN", "JETCD"})
  void leavesNoLeaseBehindThatItHadGrantedOrRenewed(DriverKind driver) throws Exception {
    long before = leases();
    CoordinatedLoad load = new CoordinatedLoad(cluster, driver, MINUTE);

    assertAllIsWell(load.run(Operation.GRANT, 5, 1, requests(50)));
    assertAllIsWell(load.run(Operation.KEEP_ALIVE, 5, 1, requests(50)));

    assertThat(leases()).isEqualTo(before);
  }

  @ParameterizedTest
  @EnumSource(names = {"LEAN", "JETCD"})
  void givesLocksAndElectionsToOneClientAtATimeInTheOrderInWhichTheyCame(DriverKind driver)
      throws Exception {
    CoordinatedLoad load = new CoordinatedLoad(cluster, driver, MINUTE);

    assertAllIsWell(load.run(Operation.LOCK, 12, 2, requests(24)));
    assertAllIsWell(load.run(Operation.ELECTION, 12, 2, requests(24)));
  }

  @ParameterizedTest
  @EnumSource(names = {"LEAN", "JETCD"})
  @SystemTest
  void waitsForALeaseToEndWhoseHolderHasDied(DriverKind driver) throws Exception {
    assertThat(takeoverMs(driver)).isGreaterThanOrEqualTo(2000.0);
  }

  /** {@link #waitsForALeaseToEndWhoseHolderHasDied} checks the lower bound. */
  @TimingTest
  @ParameterizedTest
  @EnumSource(names = {"LEAN", "JETCD"})
  void takesOverSoonAfterTheLeaseHasEnded(DriverKind driver) throws Exception {
    // etcd checks for expired leases every 500 ms.
    assertThat(takeoverMs(driver)).isBetween(2000.0, 4500.0);
  }

  private static double takeoverMs(DriverKind driver) throws Exception {
    Measured measured =
        new CoordinatedLoad(cluster, driver, SHORTEST).run(Operation.TAKEOVER, 3, 1, requests(3));

    assertAllIsWell(measured);
    return measured.medianMs();
  }

  @Test
  void reportsTheMinimumLeaseTtl() {
    CoordinatedLoad load = new CoordinatedLoad(cluster, DriverKind.LEAN, Duration.ofSeconds(1));

    assertThatThrownBy(() -> load.run(Operation.GRANT, 1, 1, requests(1)))
        .hasMessageContaining(
            "the cluster's minimum lease TTL is 2 s (1.5 times its election timeout), but ttl"
                + " is 1s; set ttl to at least 2s");
  }
}
