package org.etcdbench.core.run.guard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.FakeCluster;
import org.etcdbench.core.observe.ClusterWatch;
import org.etcdbench.core.observe.SizeLimit;
import org.etcdbench.core.observe.Trouble;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.core.time.SimulatedTime;
import org.junit.jupiter.api.Test;

class WriteRoomTest {
  private static final long MIB = 1 << 20;

  private final SimulatedTime time = new SimulatedTime();
  private final FakeCluster cluster = new FakeCluster(3);
  private long sent;

  /** With 8-byte keys and 64-byte values, each put is estimated at 408 bytes. */
  private static Scenario puts(IterationLength length) {
    return Scenarios.put(3, Target.ALL, new ClosedLoad(1, 1), 0, 1, length);
  }

  private static Scenario putsForSeconds() {
    return puts(new IterationLength.Time(Duration.ofSeconds(5)));
  }

  private static Scenario reads(long keys) {
    return Scenarios.range(
        Consistency.LINEARIZABLE, Scenarios.data(8, 64, keys, KeyOrder.UNIFORM, 1));
  }

  private static void require(Scenario scenario, long freeBytes) throws ClusterException {
    WriteRoom.require(scenario, freeBytes, freeBytes);
  }

  @Test
  void aLoadInFreePagesContinuesUntilTheFileGrows() {
    cluster.grow(8 * MIB);
    SizeLimit limit = SizeLimit.withFreePages(8 * MIB, 10 * MIB);
    try (ClusterWatch watch = ClusterWatch.start(cluster, time, Map.of("m2", limit), Set.of())) {
      time.awaitAnotherThreadsSleep();
      WriteRoom room = new WriteRoom(time, putsForSeconds(), watch, () -> sent);
      sent = 500;
      WriteRoom.lookTogether(List.of(room));
      assertThat(watch.trouble()).isEmpty();

      cluster.grow(8 * MIB + 4096);
      time.letAnotherThreadGoOn();

      assertThat(watch.trouble()).map(Trouble::kind).hasValue(Trouble.Kind.QUOTA_NEAR);
    }
  }

  @Test
  void aPrefillMayUseFreePagesIfItsUncheckedWritesFitWithoutThem() throws Exception {
    WriteRoom.require(reads(100_000), 408_000, 40_800_000);

    assertThatThrownBy(() -> WriteRoom.require(reads(100_000), 407_999, 40_800_000))
        .isInstanceOf(ClusterException.class);
  }

  @Test
  void stopsALoadWhenUnreportedWritesMayFillTheDatabase() {
    cluster.grow(3 * MIB);
    try (ClusterWatch watch =
        ClusterWatch.start(cluster, time, Map.of("m2", SizeLimit.at(4 * MIB)), Set.of())) {
      time.awaitAnotherThreadsSleep();
      WriteRoom room = new WriteRoom(time, putsForSeconds(), watch, () -> sent);
      sent = 500;
      WriteRoom.lookTogether(List.of(room));
      assertThat(watch.trouble()).isEmpty();

      sent = 2_000;
      WriteRoom.lookTogether(List.of(room));

      assertThat(watch.trouble())
          .hasValueSatisfying(
              trouble -> {
                assertThat(trouble.kind()).isEqualTo(Trouble.Kind.QUOTA_NEAR);
                assertThat(trouble.sentence())
                    .startsWith("the database of m2 was 3.0 MiB at ")
                    .contains("the load stops at 4.0 MiB", "later writes");
              });
    }
  }

  @Test
  void ignoresWritesCommittedBeforeTheLastReading() throws Exception {
    cluster.grow(3 * MIB);
    try (ClusterWatch watch =
        ClusterWatch.start(cluster, time, Map.of("m2", SizeLimit.at(4 * MIB)), Set.of())) {
      time.awaitAnotherThreadsSleep();
      WriteRoom room = new WriteRoom(time, putsForSeconds(), watch, () -> sent);
      // far more writes than fit at once, while cleanup is bounded by the 1,000 keys
      for (int i = 0; i < 100; i++) {
        sent += 100;
        time.sleep(Duration.ofMillis(20));
        time.letAnotherThreadGoOn();
        WriteRoom.lookTogether(List.of(room));
      }

      assertThat(watch.trouble()).isEmpty();
    }
  }

  @Test
  void ignoresReadsAndUnknownQuotas() {
    cluster.grow(4 * MIB - 1);
    try (ClusterWatch watch =
            ClusterWatch.start(cluster, time, Map.of("m2", SizeLimit.at(4 * MIB)), Set.of());
        ClusterWatch unknown = ClusterWatch.start(cluster, time, Map.of(), Set.of())) {
      time.awaitAnotherThreadsSleep();
      WriteRoom reading = new WriteRoom(time, reads(10), watch, () -> sent);
      WriteRoom writing = new WriteRoom(time, putsForSeconds(), unknown, () -> sent);
      sent = 1_000_000;
      WriteRoom.lookTogether(List.of(reading));
      WriteRoom.lookTogether(List.of(writing));

      assertThat(watch.trouble()).isEmpty();
      assertThat(unknown.trouble()).isEmpty();
    }
  }

  @Test
  void refusesALoadThatMayFillADatabaseBeforeTheFirstCheck() throws Exception {
    require(putsForSeconds(), 408_000);
    assertThatThrownBy(() -> require(putsForSeconds(), 407_999))
        .isInstanceOf(ClusterException.class)
        .hasMessageContaining(
            "a database can grow by only 398.4 KiB before it reaches its size limit")
        .hasMessageContaining("the first writes may need 398.4 KiB");
    // a short load needs space only for its own requests
    require(puts(new IterationLength.Requests(10, true)), 4_080);
  }

  @Test
  void refusesToWriteKeysForReadsThatDoNotFit() throws Exception {
    require(reads(100_000), 40_800_000);
    assertThatThrownBy(() -> require(reads(100_000), 40_799_999))
        .hasMessageContaining("the 100000 prefilled keys for reads may need 38.9 MiB");
  }

  @Test
  void stopsCustomCodeWhenItsObservedGrowthCouldReachTheLimit() throws Exception {
    cluster.grow(MIB);
    try (ClusterWatch watch =
        ClusterWatch.start(cluster, time, Map.of("m2", SizeLimit.at(17 * MIB)), Set.of())) {
      time.awaitAnotherThreadsSleep();
      WriteRoom room = new WriteRoom(time, Scenarios.custom(), watch, () -> sent);
      WriteRoom.lookTogether(List.of(room));

      cluster.grow(2 * MIB);
      time.letAnotherThreadGoOn();
      WriteRoom.lookTogether(List.of(room));
      assertThat(watch.trouble()).isEmpty();

      cluster.grow(8 * MIB);
      time.letAnotherThreadGoOn();
      WriteRoom.lookTogether(List.of(room));
      assertThat(watch.trouble()).map(Trouble::kind).hasValue(Trouble.Kind.QUOTA_NEAR);
    }
  }

  @Test
  void refusesCustomCodeWithoutRoomForItsFirstWrites() throws Exception {
    require(Scenarios.custom(), 16 * MIB);

    assertThatThrownBy(() -> require(Scenarios.custom(), 16 * MIB - 1))
        .isInstanceOf(ClusterException.class);
  }
}
