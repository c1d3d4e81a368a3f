package org.etcdbench.cluster.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.Consumer;
import org.assertj.core.data.Percentage;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.RawEtcd;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.result.PeerDelayResult;
import org.etcdbench.core.scenario.PeerDelay;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.tier.SystemTest;
import org.etcdbench.testing.tier.TimingTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares request latency with and without a peer delay. */
@SystemTest
class PeerDelayIT {
  private static final double TEN_MS = 10e6;
  private static final int REQUESTS = 150;
  private static final int WARM_UP = 100;

  @TempDir(factory = EtcdForTests.TempDirs.class)
  Path workRoot;

  @Test
  void delaysEveryRequestThatNeedsAMajority() throws Exception {
    // the relay compensates for timer lateness by up to half the delay
    long minNs = (long) TEN_MS / 2;
    PeerDelay delay = new PeerDelay(Duration.ofMillis(10), Duration.ZERO);
    LocalSettings settings =
        EtcdForTests.apart(EtcdForTests.settings(EtcdForTests.any(), workRoot), delay);
    try (LocalClusters far = LocalClusters.prepare(settings, Time.SYSTEM);
        Cluster apart = far.open(3, "far");
        RawEtcd leader = new RawEtcd(leader(apart))) {
      for (int i = 0; i < 20; i++) {
        assertThat(timeNs(leader, member -> member.put("key", "value")))
            .isGreaterThanOrEqualTo(minNs);
        assertThat(timeNs(leader, member -> member.get("key"))).isGreaterThanOrEqualTo(minNs);
      }
    }
  }

  /** {@link #delaysEveryRequestThatNeedsAMajority} checks the lower bound. */
  @Test
  @TimingTest
  void addsARoundTripToWhatNeedsAMajority() throws Exception {
    LocalSettings side = EtcdForTests.settings(EtcdForTests.version("3.5"), workRoot);
    PeerDelay delay = new PeerDelay(Duration.ofMillis(10), Duration.ZERO);
    try (LocalClusters near = LocalClusters.prepare(side, Time.SYSTEM);
        LocalClusters far = LocalClusters.prepare(EtcdForTests.apart(side, delay), Time.SYSTEM);
        Cluster together = near.open(3, "near");
        Cluster apart = far.open(3, "far");
        RawEtcd one = new RawEtcd(leader(together));
        RawEtcd other = new RawEtcd(leader(apart))) {
      assertThat(addedNs(one, other, member -> member.put("key", "value")))
          .isCloseTo(TEN_MS, Percentage.withPercentage(20));
      assertThat(addedNs(one, other, member -> member.get("key")))
          .isCloseTo(TEN_MS, Percentage.withPercentage(20));
      assertThat(Math.abs(addedNs(one, other, member -> member.getStale("key"))))
          .isLessThan(TEN_MS / 10);

      PeerDelayResult result = far.peerDelay().orElseThrow();
      assertThat(result.askedMs()).isEqualTo(10);
      assertThat(result.reachedMs()).isCloseTo(10.0, Percentage.withPercentage(5));
      assertThat(near.peerDelay()).isEmpty();
    }
  }

  private static Endpoint leader(Cluster cluster) throws Exception {
    String name = cluster.control().leadership().leader();
    return cluster.endpoints().stream()
        .filter(member -> member.member().equals(name))
        .findFirst()
        .orElseThrow();
  }

  /** Returns the difference in median latency. Requests alternate, so both see the same noise. */
  private static double addedNs(RawEtcd one, RawEtcd other, Consumer<RawEtcd> request) {
    long[] ofOne = new long[REQUESTS];
    long[] ofOther = new long[REQUESTS];
    for (int i = -WARM_UP; i < REQUESTS; i++) {
      long oneNs = timeNs(one, request);
      long otherNs = timeNs(other, request);
      if (i >= 0) {
        ofOne[i] = oneNs;
        ofOther[i] = otherNs;
      }
    }
    return median(ofOther) - median(ofOne);
  }

  private static long timeNs(RawEtcd member, Consumer<RawEtcd> request) {
    long startNs = Time.SYSTEM.nanoTime();
    request.accept(member);
    return Time.SYSTEM.nanoTime() - startNs;
  }

  private static double median(long[] times) {
    Arrays.sort(times);
    return times[times.length / 2];
  }
}
