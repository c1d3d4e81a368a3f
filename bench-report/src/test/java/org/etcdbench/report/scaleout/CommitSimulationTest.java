package org.etcdbench.report.scaleout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.MetricReading;
import org.etcdbench.core.result.QuorumRun;
import org.etcdbench.core.result.member.Quorum;
import org.etcdbench.core.scenario.ClosedLoad;
import org.junit.jupiter.api.Test;

class CommitSimulationTest {
  private static final int WRITES = 20_000;

  /** Every fifth sync of each follower takes 32 to 64 ms, and the others 1 to 2 ms. */
  private static QuorumRun uneven(double... syncMs) {
    BenchResult result =
        new WriteSamples()
            .followerSyncs(
                new MetricReading.Bucket(0.001, 0),
                new MetricReading.Bucket(0.002, 80),
                new MetricReading.Bucket(0.032, 80),
                new MetricReading.Bucket(0.064, 100))
            .row(new ClosedLoad(1, 1), 5, syncMs)
            .build();
    return QuorumRun.of(result.scenarios().get(0)).get(0);
  }

  /** Writes that are 100 ms apart never wait for each other. */
  private static Quorum spaced(QuorumRun run) {
    return run.quorum().under(new Quorum.Traffic(0, 10));
  }

  private static double slowShare(double... syncMs) {
    QuorumRun run = uneven(syncMs);
    return DoubleStream.of(new CommitSimulation(run, spaced(run)).waitsMs(WRITES, false))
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
  void hidesTheSlowSyncsOfAFollowerButNotThoseOfTheLeader() {
    QuorumRun run = uneven(0.1, 10.8, 10.8);
    Quorum cluster = spaced(run);
    ToDoubleFunction<Quorum> meanMs =
        one ->
            DoubleStream.of(new CommitSimulation(run, one).waitsMs(WRITES, false))
                .average()
                .orElseThrow();

    // 4% of the writes wait 43 ms for the faster of two slow syncs, and the others about 1.6 ms
    assertThat(meanMs.applyAsDouble(cluster)).isCloseTo(3.2, withinPercentage(10));
    assertThat(meanMs.applyAsDouble(cluster.ledBy(cluster.followers().get(0))))
        .isCloseTo(10.8, withinPercentage(10));
  }

  @Test
  void doesNotRepeatASingleStall() {
    BenchResult result =
        new WriteSamples()
            .followerSyncs(
                new MetricReading.Bucket(0.001, 0),
                new MetricReading.Bucket(0.002, 99),
                new MetricReading.Bucket(0.128, 99),
                new MetricReading.Bucket(0.256, 100))
            .row(new ClosedLoad(1, 1), 5, 3, 3, 3)
            .build();
    QuorumRun run = QuorumRun.of(result.scenarios().get(0)).get(0);

    assertThat(
            DoubleStream.of(new CommitSimulation(run, spaced(run)).waitsMs(WRITES, false))
                .max()
                .orElseThrow())
        .isLessThan(5);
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

  private static double[] waitsAt50PerSecMs(double... syncMs) {
    QuorumRun run =
        QuorumRun.of(
                new WriteSamples().row(new ClosedLoad(1, 1), 40, syncMs).build().scenarios().get(0))
            .get(0);
    return new CommitSimulation(run, run.quorum().under(new Quorum.Traffic(0, 50)))
        .waitsMs(WRITES, false);
  }

  @Test
  void appliesNoWriteWhileTheLeaderSyncsTheNextOne() {
    double[] waitsMs = waitsAt50PerSecMs(8, 21, 22);

    // the next write is synced from 20 to 28 ms; only the last write of each run has none
    assertThat(DoubleStream.of(waitsMs).filter(ms -> ms < 27.99).count()).isLessThan(WRITES / 100);
    assertThat(DoubleStream.of(waitsMs).filter(ms -> ms < 28.01).count()).isGreaterThan(WRITES / 3);
  }

  @Test
  void aSecondBusyFollowerShortensTheWaitOnlyIfItFallsOutOfStep() {
    // their own sync and round trip, after half or a third of the sync in progress
    assertThat(DoubleStream.of(waitsAt50PerSecMs(0.01, 30.37, 30.3701)).average().orElseThrow())
        .isCloseTo(45.8, withinPercentage(2));
    assertThat(DoubleStream.of(waitsAt50PerSecMs(0.01, 30.37, 30.91)).average().orElseThrow())
        .isCloseTo(41, withinPercentage(2));
  }
}
