package org.etcdbench.core.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.etcdbench.cluster.FakeCluster;
import org.etcdbench.core.time.SimulatedTime;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ClusterWatchTest {
  private static final long MIB = 1 << 20;

  private final SimulatedTime time = new SimulatedTime();
  private final FakeCluster cluster = new FakeCluster(3);
  private final ClusterWatch watch =
      ClusterWatch.start(cluster, time, Map.of("m2", SizeLimit.at(950 * MIB)), Set.of());

  @AfterEach
  void endsWithTheRun() {
    watch.close();
  }

  /** Triggers one poll and waits for it to finish. */
  private void poll() {
    time.letAnotherThreadGoOn();
  }

  @Test
  void reportsNothingForAHealthyCluster() {
    poll();
    poll();

    assertThat(watch.trouble()).isEmpty();
    assertThat(watch.leaderChanges()).isEmpty();
  }

  @Test
  void reportsAnExitedMemberImmediately() {
    time.awaitAnotherThreadsSleep();
    cluster.kill("m2", "its process ended with 137");

    poll();

    assertThat(watch.trouble())
        .contains(
            new Trouble(
                Trouble.Kind.MEMBER_LOST,
                "member m2 was lost at 2026-01-31T12:00:00Z: its process ended with 137"));
  }

  @Test
  void declaresAMemberLostAfterThreeMissedPolls() {
    time.awaitAnotherThreadsSleep();
    cluster.silence("m3", true);
    poll();
    poll();
    assertThat(watch.trouble()).isEmpty();

    poll();

    assertThat(watch.trouble())
        .contains(
            new Trouble(
                Trouble.Kind.MEMBER_LOST,
                "member m3 was lost at 2026-01-31T12:00:00Z: it is not responding: connection"
                    + " refused"));
  }

  @Test
  void forgivesAMemberThatAnswersAgain() {
    time.awaitAnotherThreadsSleep();
    cluster.silence("m3", true);
    poll();
    poll();
    cluster.silence("m3", false);
    poll();
    cluster.silence("m3", true);
    poll();
    poll();

    assertThat(watch.trouble()).isEmpty();
  }

  @Test
  void reportsEachLeaderChange() {
    time.awaitAnotherThreadsSleep();
    cluster.lead("m2", 3);
    poll();
    poll();
    cluster.lead("m1", 4);
    poll();

    assertThat(watch.leaderChanges())
        .containsExactly(
            "leader change from m1 to m2 detected at 2026-01-31T12:00:00Z",
            "leader change from m2 to m1 detected at 2026-01-31T12:00:00Z");
  }

  @Test
  void doesNotTakeANewTermForANewLeader() {
    time.awaitAnotherThreadsSleep();
    cluster.lead("m1", 9);
    poll();

    assertThat(watch.leaderChanges()).isEmpty();
  }

  @Test
  void reportsUnresponsivePeriodsWithTheirLeaderChanges() {
    time.awaitAnotherThreadsSleep();
    poll();
    cluster.silence("m1", true);
    poll();
    cluster.lead("m2", 3);
    poll();
    cluster.silence("m1", false);
    poll();

    assertThat(watch.silences())
        .containsExactly(
            new Silence(
                "m1",
                Instant.parse("2026-01-31T12:00:00Z"),
                Instant.parse("2026-01-31T12:00:00Z"),
                true,
                "connection refused",
                List.of("leader change from m1 to m2 detected at 2026-01-31T12:00:00Z")));
    assertThat(watch.silences().get(0).sentence())
        .isEqualTo(
            "member m1 did not respond from 2026-01-31T12:00:00Z to 2026-01-31T12:00:00Z: connection"
                + " refused; leader change from m1 to m2 detected at 2026-01-31T12:00:00Z");
  }

  @Test
  void reportsAnOngoingUnresponsivePeriod() {
    time.awaitAnotherThreadsSleep();
    cluster.silence("m3", true);
    poll();

    assertThat(watch.silences()).singleElement().matches(silence -> !silence.over());
    assertThat(watch.trouble()).isEmpty();
  }

  @Test
  void seesAnAlarmWhateverTheSpacesInIt() {
    time.awaitAnotherThreadsSleep();
    cluster.complain("etcdserver: no leader", "memberID:10276657743932975437  alarm:NOSPACE ");
    cluster.grow(17 << 20);
    poll();

    assertThat(watch.trouble())
        .contains(
            new Trouble(
                Trouble.Kind.NO_SPACE,
                "alarm NOSPACE on member 8e9e05c52164694d was detected at 2026-01-31T12:00:00Z; it was reported by m1, whose database size is 17.0 MiB"));
  }

  @Test
  void recognizesAnAlarmWithoutAMemberId() {
    time.awaitAnotherThreadsSleep();
    cluster.complain("alarm:CORRUPT ");
    poll();

    assertThat(watch.trouble()).map(Trouble::kind).contains(Trouble.Kind.ALARM);
  }

  @Test
  void tellsOtherAlarmsApart() {
    time.awaitAnotherThreadsSleep();
    cluster.complain("memberID:18446744073709551615 alarm:CORRUPT ");
    poll();

    assertThat(watch.trouble()).map(Trouble::kind).contains(Trouble.Kind.ALARM);
    assertThat(watch.trouble())
        .map(Trouble::sentence)
        .hasValueSatisfying(
            text -> assertThat(text).contains("CORRUPT on member ffffffffffffffff"));
  }

  @Test
  void doesNotTakeOtherComplaintsForAlarms() {
    time.awaitAnotherThreadsSleep();
    cluster.complain("etcdserver: no leader");
    poll();

    assertThat(watch.trouble()).isEmpty();
  }

  @Test
  void stopsBeforeAKnownQuota() {
    time.awaitAnotherThreadsSleep();
    cluster.grow(700 * MIB);
    poll();
    assertThat(watch.trouble()).isEmpty();

    cluster.grow(950 * MIB);
    poll();

    assertThat(watch.trouble())
        .contains(
            new Trouble(
                Trouble.Kind.QUOTA_NEAR,
                "the database of m2 was 950.0 MiB at 2026-01-31T12:00:00Z; the load stops at 950.0 MiB to stay below the quota"));
  }

  @Test
  void pollsFasterAsHeadroomShrinks() {
    time.awaitAnotherThreadsSleep();
    assertThat(time.anotherSleepsFor()).hasSeconds(1);
    cluster.grow(750 * MIB);
    poll();
    assertThat(time.anotherSleepsFor()).hasSeconds(1);

    cluster.grow(850 * MIB);
    poll();
    assertThat(time.anotherSleepsFor()).hasMillis(500);

    cluster.grow(950 * MIB - 1);
    poll();
    assertThat(time.anotherSleepsFor()).hasMillis(20);
    assertThat(watch.room())
        .contains(
            new Room(
                "m2",
                950 * MIB - 1,
                SizeLimit.at(950 * MIB),
                time.nanoTime(),
                Instant.parse("2026-01-31T12:00:00Z")));
  }

  @Test
  void fasterPollingDoesNotDeclareAMemberLostSooner() {
    time.awaitAnotherThreadsSleep();
    cluster.grow(950 * MIB - 1);
    poll();
    cluster.silence("m3", true);
    for (int i = 0; i < 100; i++) {
      poll();
    }
    assertThat(watch.trouble()).isEmpty();

    for (int i = 0; i < 60 && watch.trouble().isEmpty(); i++) {
      poll();
    }
    assertThat(watch.trouble()).map(Trouble::kind).contains(Trouble.Kind.MEMBER_LOST);
  }

  @Test
  void keepsTheFirstReasonToEndALoad() {
    time.awaitAnotherThreadsSleep();
    watch.report(new Trouble(Trouble.Kind.QUOTA_NEAR, "first"));
    watch.report(new Trouble(Trouble.Kind.ALARM, "second"));

    assertThat(watch.trouble()).map(Trouble::sentence).contains("first");
  }
}
