package org.etcdbench.report.scaleout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.List;
import org.etcdbench.core.result.QuorumRun;
import org.etcdbench.core.result.member.MemberTiming;
import org.etcdbench.core.result.member.Quorum;
import org.etcdbench.core.scenario.ClosedLoad;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Three members with even syncs, of which only the last takes any time. */
class ClientSimulationTest {
  private static final int LAST = 2;
  private static final double RARE_READS_PER_SEC = 0.1;
  private static final QuorumRun RUN =
      QuorumRun.of(
              new WriteSamples().row(new ClosedLoad(1, 1), 4, 1, 1, 1).build().scenarios().get(0))
          .get(0);

  private static ClientSimulation simulate(
      MemberTiming last, Quorum.Traffic traffic, boolean syncsBeforeApply) {
    MemberTiming instant = new MemberTiming("m1", 0.001, 0, 0);
    Quorum cluster = new Quorum(instant, List.of(instant.named("m2"), last), traffic);
    return new ClientSimulation(new CommitSimulation(RUN, cluster), syncsBeforeApply);
  }

  @ParameterizedTest
  @CsvSource({
    "true, 0, 200, 3.5",
    "false, 0, 200, 2.5",
    "true, 1000, 0, 3.5",
    "true, 500, 50, 3.5"
  })
  void aFollowerThatSyncsWithoutAPauseNeedsSeveralSyncsForAWrite(
      boolean syncsBeforeApply, double randomPerSec, double evenPerSec, double syncs) {
    double[] waitsMs =
        simulate(
                new MemberTiming("m3", 28.3, 0, 0),
                new Quorum.Traffic(randomPerSec, evenPerSec),
                syncsBeforeApply)
            .writeWaitsMs();

    assertThat(waitsMs[LAST]).isCloseTo(syncs * 28.3, withinPercentage(3));
    assertThat(waitsMs[0]).isLessThan(0.1);
  }

  @Test
  void anIdleFollowerNeedsOneSyncForAWrite() {
    ClientSimulation simulation =
        simulate(new MemberTiming("m3", 28, 0, 0), new Quorum.Traffic(0, 1), true);

    assertThat(simulation.writeWaitsMs()[LAST]).isCloseTo(28, within(0.1));
    // 2.8% of the reads wait for half a sync
    assertThat(simulation.readWaitsMs(RARE_READS_PER_SEC)[LAST]).isCloseTo(0.4, within(0.35));
  }

  @Test
  void aDistantFollowerAddsOneRoundTripToWritesAndReads() {
    ClientSimulation simulation =
        simulate(new MemberTiming("m3", 0.001, 40, 0), new Quorum.Traffic(0, 50), true);

    assertThat(simulation.writeWaitsMs()[LAST]).isCloseTo(40, within(0.1));
    assertThat(simulation.readWaitsMs(RARE_READS_PER_SEC)[LAST]).isCloseTo(40, within(0.5));
    assertThat(simulation.readWaitsMs(RARE_READS_PER_SEC)[0]).isLessThan(0.1);
  }

  @Test
  void frequentReadsAlsoWaitForTheBatchInProgress() {
    ClientSimulation simulation =
        simulate(new MemberTiming("m3", 0.001, 100, 0), new Quorum.Traffic(0, 50), true);

    assertThat(simulation.readWaitsMs(100)[LAST]).isCloseTo(150, withinPercentage(3));
  }

  @Test
  void aCommitOfTheDatabaseBlocksWritesAndReads() {
    ClientSimulation simulation =
        simulate(new MemberTiming("m3", 0.001, 0, 56), new Quorum.Traffic(0, 200), true);

    double blockedMs = 56.0 / 156 * 56 / 2;
    assertThat(simulation.writeWaitsMs()[LAST]).isCloseTo(blockedMs, withinPercentage(10));
    assertThat(simulation.readWaitsMs(RARE_READS_PER_SEC)[LAST])
        .isCloseTo(blockedMs, withinPercentage(15));
  }

  @ParameterizedTest
  @CsvSource({
    "3.4.20, false",
    "3.4.21, true",
    "3.5.4, false",
    "3.5.5, true",
    "v3.5.30-rc.1, true",
    "3.6.5, false",
    "3.7.1, false",
    "'', true"
  })
  void onlySomeVersionsSyncBeforeTheyApply(String version, boolean syncs) {
    assertThat(ClientSimulation.syncsBeforeApply(version)).isEqualTo(syncs);
  }
}
