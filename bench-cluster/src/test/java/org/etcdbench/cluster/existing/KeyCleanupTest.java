package org.etcdbench.cluster.existing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.LateWrites;
import org.etcdbench.core.time.SimulatedTime;
import org.junit.jupiter.api.Test;

class KeyCleanupTest {
  private static final Duration CONCURRENT_PUTS = Duration.ofMillis(200);

  private final SimulatedTime time = new SimulatedTime();
  private final LateWrites lateWrites = new LateWrites();
  private final Keys keys = new Keys();
  private List<String> silent = List.of();
  private boolean packetsLost;

  private final List<String> told = new ArrayList<>();

  private static final class Keys implements KeyCleanup.Keys {
    private long count = 100;
    private boolean noLeader;

    @Override
    public long count() {
      return count;
    }

    @Override
    public void delete() throws ClusterException {
      if (noLeader) {
        throw new ClusterException("cannot delete the keys: no leader");
      }
      count = 0;
    }
  }

  private void cleanUp() throws ClusterException, InterruptedException {
    cleanup().run(KeyCleanup.MAX_WAIT);
  }

  private KeyCleanup cleanup() {
    KeyCleanup.StallDetector silence =
        new KeyCleanup.StallDetector() {
          @Override
          public List<String> now() {
            return silent;
          }

          @Override
          public boolean packetsLost() {
            return packetsLost;
          }
        };
    return new KeyCleanup(keys, lateWrites, silence, time, told::add);
  }

  /** Simulates a member that stalls for this long and then applies its buffered writes. */
  private void silence(Duration duration, Duration untilItWrites) {
    silent = List.of("member m2 did not respond");
    time.after(
        duration,
        () -> {
          silent = List.of();
          time.after(untilItWrites, () -> keys.count = 7);
        });
  }

  @Test
  void doesNotWaitIfAllWritesWereAcknowledged() throws Exception {
    silence(Duration.ofSeconds(10), CONCURRENT_PUTS);

    cleanUp();

    assertThat(keys.count).isZero();
    assertThat(time.passed()).isZero();
  }

  @Test
  void deletesKeysWrittenAfterAMemberResumes() throws Exception {
    lateWrites.expect();
    silence(KeyCleanup.MAX_WAIT.minusMillis(200), CONCURRENT_PUTS);

    cleanUp();

    assertThat(keys.count).isZero();
    assertThat(time.passed()).isLessThan(Duration.ofSeconds(45));
    assertThat(told).singleElement().asString().contains("m2", "waiting up to 40 s");
  }

  @Test
  void deletesLaterWhatCannotBeDeletedYet() throws Exception {
    keys.noLeader = true;
    silent = List.of("member m2 did not respond", "member m3 did not respond");
    time.after(
        Duration.ofSeconds(10),
        () -> {
          keys.noLeader = false;
          silent = List.of();
        });

    cleanUp();

    assertThat(keys.count).isZero();
    assertThat(time.passed()).isLessThan(Duration.ofSeconds(15));
  }

  @Test
  void waitsForRetransmissionsAfterAHostResumes() throws Exception {
    lateWrites.expect();
    packetsLost = true;
    silence(Duration.ofSeconds(20), Duration.ofSeconds(30));

    cleanUp();

    assertThat(keys.count).isZero();
    assertThat(time.passed()).isBetween(Duration.ofSeconds(50), Duration.ofSeconds(60));
  }

  @Test
  void checksOnceMoreIfAllMembersRespond() throws Exception {
    lateWrites.expect();

    cleanUp();

    assertThat(time.passed()).isEqualTo(KeyCleanup.QUIET);
  }

  @Test
  void namesStalledMembersOnTimeout() {
    lateWrites.expect();
    silence(Duration.ofMinutes(10), CONCURRENT_PUTS);

    assertThatThrownBy(this::cleanUp)
        .isInstanceOf(ClusterException.class)
        .hasMessage(
            "member m2 did not respond; still no response 40 s after the load ended, so writes"
                + " sent earlier may still be applied");
    assertThat(keys.count).isZero();
    assertThat(time.passed()).isEqualTo(KeyCleanup.MAX_WAIT);
  }

  @Test
  void givesUpIfKeysKeepReappearing() {
    lateWrites.expect();
    for (int second = 0; second < 60; second++) {
      time.after(Duration.ofSeconds(second), () -> keys.count = 1);
    }

    assertThatThrownBy(this::cleanUp).hasMessage("keys reappeared after each of 5 deletions");
    assertThat(keys.count).isZero();
  }

  @Test
  void deletesTheKeysWithoutWaitingForAMemberThatIsKnownToBeDown() {
    lateWrites.expect();
    silence(Duration.ofMinutes(10), CONCURRENT_PUTS);

    assertThatThrownBy(() -> cleanup().runWithout(List.of("m2"))).hasMessageContaining("m2");
    assertThat(keys.count).isZero();
    assertThat(time.passed()).isZero();
    assertThat(told).isEmpty();
  }
}
