package org.etcdbench.report.scaleout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.stream.DoubleStream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.MetricReading;
import org.etcdbench.core.result.QuorumRun;
import org.etcdbench.core.result.member.Quorum;
import org.etcdbench.core.scenario.ClosedLoad;
import org.junit.jupiter.api.Test;

class CommitSimulationTest {
  private static final int WRITES = 20_000;

  /** The share of slow writes, if every fifth sync of each follower takes 32 to 64 ms. */
  private static double slowShare(double... syncMs) {
    BenchResult result =
        new WriteSamples()
            .followerSyncs(
                new MetricReading.Bucket(0.001, 0),
                new MetricReading.Bucket(0.002, 80),
                new MetricReading.Bucket(0.032, 80),
                new MetricReading.Bucket(0.064, 100))
            .row(new ClosedLoad(1, 1), 5, syncMs)
            .build();
    QuorumRun run = QuorumRun.of(result.scenarios().get(0)).get(0);
    // writes that are 100 ms apart never wait for each other
    Quorum spaced = run.quorum().under(new Quorum.Traffic(0, 10));
    return DoubleStream.of(new CommitSimulation(run, spaced).waitsMs(WRITES, false))
            .filter(ms -> ms > 30)
            .count()
        / (double) WRITES;
  }

  @Test
  void delaysAWriteOnlyIfTooFewFollowersAreFast() {
    // binomial tails: both of two followers, and at least three of four
    assertThat(slowShare(1, 10.8, 10.8)).isCloseTo(0.04, within(0.004));
    assertThat(slowShare(1, 10.8, 10.8, 10.8, 10.8)).isCloseTo(0.0272, within(0.004));
  }

  @Test
  void makesWritesQueueForALeaderThatSyncsSlowerThanTheyArrive() {
    QuorumRun run =
        QuorumRun.of(
                new WriteSamples()
                    .row(new ClosedLoad(1, 1), 31, 30, 1, 1)
                    .build()
                    .scenarios()
                    .get(0))
            .get(0);

    double[] waitsMs =
        new CommitSimulation(run, run.quorum().under(new Quorum.Traffic(0, 137)))
            .waitsMs(WRITES, false);

    // half of the sync in progress, and then their own
    assertThat(DoubleStream.of(waitsMs).average().orElseThrow()).isCloseTo(45, withinPercentage(2));
  }
}
