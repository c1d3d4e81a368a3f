package org.etcdbench.core.result.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class QuorumTest {
  /** Builds a quorum led by the first member, with no network or backend commit time. */
  private static Quorum withSyncs(double... syncMs) {
    List<MemberTiming> all =
        IntStream.range(0, syncMs.length)
            .mapToObj(i -> new MemberTiming("m" + (i + 1), syncMs[i], 0, 0))
            .toList();
    return new Quorum(all.get(0), all.subList(1, all.size()), Quorum.Traffic.NONE);
  }

  private static QuorumText text(Quorum quorum) {
    return new QuorumText(quorum, SlowMembers.in(List.of(quorum)), quorum.commitMs() + 1);
  }

  @Test
  void waitsForTheLeaderAndTheFastestMajority() {
    assertThat(withSyncs(3).commitMs()).isEqualTo(3);
    assertThat(withSyncs(3, 4, 28).commitMs()).isEqualTo(4);
    assertThat(withSyncs(3, 3, 28, 28).commitMs()).isEqualTo(28);
    assertThat(withSyncs(3, 3, 3, 28, 28).commitMs()).isEqualTo(3);
    assertThat(withSyncs(3, 3, 3, 28, 29, 30, 31).commitMs()).isEqualTo(28);
    assertThat(withSyncs(28, 3, 3).commitMs()).isEqualTo(28);
  }

  @Test
  void agreesWithASimulationOfFollowersThatAreInTheMiddleOfASync() {
    Random random = new Random(1);
    for (int cluster = 0; cluster < 20; cluster++) {
      List<MemberTiming> followers =
          IntStream.range(0, 2 + random.nextInt(7))
              .mapToObj(
                  i ->
                      new MemberTiming(
                          "f" + i, 1 + 30 * random.nextDouble(), 10 * random.nextDouble(), 0))
              .toList();
      double perSec = 100 * random.nextDouble();
      Quorum quorum =
          new Quorum(new MemberTiming("leader", 0, 0, 0), followers, new Quorum.Traffic(perSec, 0));

      double simulatedMs =
          IntStream.range(0, 5_000)
              .mapToDouble(
                  write ->
                      followers.stream()
                          .mapToDouble(
                              one ->
                                  one.acknowledgementMs()
                                      + (random.nextDouble() < perSec * one.syncMs() / 1e3
                                          ? random.nextDouble() * one.syncMs()
                                          : 0))
                          .sorted()
                          .toArray()[quorum.size() - 2])
              .average()
              .orElseThrow();

      assertThat(quorum.commitMs()).isCloseTo(simulatedMs, withinPercentage(2));
    }
  }

  @Test
  void letsEvenlySpacedWritesOverlapOnlyIfASyncOutlastsTheirInterval() {
    Quorum.Traffic gentle = new Quorum.Traffic(0, 50);

    assertThat(withSyncs(3, 15, 15).under(gentle).commitMs()).isEqualTo(15);
    // the earlier of two uniform waits is a third of a sync
    assertThat(withSyncs(3, 30, 30).under(gentle).commitMs()).isCloseTo(40, within(0.01));
  }

  @Test
  void namesASlowMajority() {
    QuorumText text = text(withSyncs(3, 3, 3, 28, 28, 28, 28));

    assertThat(text.cause())
        .contains(
            "Writes wait for a quorum of 4, but only 3 members have fast disks. m4, m5, m6 and m7 take 28 ms to sync, against 3.0 ms.");
  }

  @Test
  void namesASlowLeader() {
    assertThat(text(withSyncs(28, 3, 3)).cause())
        .contains(
            "Every write waits for the disk of the leader, m1. m1 takes 28 ms to sync, against 3.0 ms. Move the leadership to m2 with etcdctl move-leader, and writes to the leader will take about 4.0 ms.");
  }

  @Test
  void namesDistantMembers() {
    Quorum quorum =
        withSyncs(3, 3, 3, 3, 3).map(one -> one.withRoundTrip(one.name().equals("m2") ? 0.3 : 20));

    assertThat(text(quorum).cause())
        .contains(
            "Writes wait for a quorum of 3, but only 2 members are close together. The round trip from the leader to m3, m4 and m5 takes 20 ms, against 0.3 ms.");
  }

  @Test
  void saysWhatASlowMinorityWouldCost() {
    QuorumText two = text(withSyncs(3, 3, 3, 28, 28));

    assertThat(two.cause()).isEmpty();
    assertThat(two.risk())
        .contains(
            "Writes to the leader would take about 29 ms if a fast member fails, and about 29 ms if a slow member becomes the leader.");
    assertThat(text(withSyncs(3, 3, 3, 3, 28)).risk())
        .contains(
            "Writes to the leader would take about 29 ms if 2 fast members fail, and about 29 ms if m5 becomes the leader.");
  }

  @Test
  void ignoresOrdinaryDifferencesAndOneBadRun() {
    Quorum usual = withSyncs(1.4, 0.5, 2.6);

    assertThat(text(usual).cause()).isEmpty();
    assertThat(text(usual).risk()).isEmpty();
    assertThat(SlowMembers.in(List.of(usual, withSyncs(30, 1, 1), usual)).isEmpty()).isTrue();
  }
}
