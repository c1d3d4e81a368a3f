package org.etcdbench.core.disturb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.etcdbench.core.result.DisturbStep.SeenChange;
import org.etcdbench.core.result.StorageRun.Kind;
import org.etcdbench.core.result.StorageRun.Phase;
import org.etcdbench.core.result.derived.RequestKind;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Slo;
import org.junit.jupiter.api.Test;

class StoragePhasesTest {
  private static final long MS = 1_000_000;

  /**
   * 1,000 writes/s on two members take 2 ms, but 50 ms from 10 to 12 s. m2 is blocked from 20 to 24
   * s.
   */
  private static RequestLog log() {
    RequestLog log = new RequestLog();
    for (long ms = 0; ms < 40_000; ms++) {
      boolean blocked = ms % 2 == 1 && ms >= 20_000 && ms < 24_000;
      long responseMs = blocked ? 24_000 - ms + 2 : ms >= 10_000 && ms < 12_000 ? 50 : 2;
      log.add(ms % 2 == 0 ? "m1" : "m2", ms * MS, Outcome.OK, responseMs * MS);
    }
    return log;
  }

  private static StepRecord step(Kind kind, String member, long fromMs, long toMs) {
    return new StepRecord(
        "event",
        "what",
        null,
        fromMs * MS,
        toMs * MS,
        null,
        new StepRecord.Work(kind, member, null, null),
        null);
  }

  @Test
  void measuresEachPhaseOverItsOwnPeriodOnly() {
    List<StepRecord> steps =
        List.of(
            step(Kind.COMPACTION, "", 10_000, 12_000),
            step(Kind.DEFRAGMENTATION, "m2", 19_500, 24_500),
            step(Kind.JOIN, "m3", 28_000, 30_000),
            step(Kind.JOIN, "m4", 36_000, 36_100));
    List<SeenChange> seen = List.of(new SeenChange(33, "", SeenChange.Kind.CAUGHT_UP, "m3"));

    List<Phase> phases =
        new StoragePhases(
                new StepImpacts(steps, seen, 40_000 * MS, Duration.ZERO),
                Map.of(new RequestKind(Operation.PUT, null), log()))
            .measure();

    assertThat(phases)
        .extracting(Phase::kind, Phase::workSeconds)
        .containsExactly(
            tuple(Kind.STEADY, 7.0),
            tuple(Kind.COMPACTION, 2.0),
            tuple(Kind.DEFRAGMENTATION, 5.0),
            tuple(Kind.JOIN, 3.0));
    assertThat(phases.get(0).requests().get(0).responseMs()).containsEntry(Slo.Figure.MAX, 2.0);
    assertThat(phases.get(1).requests().get(0).ok()).isEqualTo(2000);
    assertThat(phases.get(1).requests().get(0).responseMs()).containsEntry(Slo.Figure.P50, 50.0);
    assertThat(phases.get(2).blockedSeconds()).isCloseTo(4.0, within(0.01));
  }
}
