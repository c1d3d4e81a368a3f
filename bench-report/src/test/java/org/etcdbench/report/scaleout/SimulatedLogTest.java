package org.etcdbench.report.scaleout;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SimulatedLogTest {
  @Test
  void workWaitsForTheSyncInProgressInAnyOrderOfQuestions() {
    SplittableRandom random = new SplittableRandom(1);
    // without measured members, every sync takes exactly the mean
    SimulatedLog log = new SimulatedLog(DiskDistribution.like(List.of(), "").apply(4), random);
    for (int entry = 0; entry < 100; entry++) {
      log.append(entry, 10 * (entry + 1));
    }

    for (int i = 0; i < 1_000; i++) {
      int atMs = random.nextInt(-10, 1_020);
      int sinceStartMs = atMs % 10;
      boolean syncing = atMs > 10 && atMs < 1_004 && sinceStartMs > 0 && sinceStartMs < 4;

      assertThat(log.takenMs(atMs)).isEqualTo(syncing ? atMs - sinceStartMs + 4 : atMs);
    }
  }
}
