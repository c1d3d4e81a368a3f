package org.etcdbench.core.disturb;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.RequestImpact;
import org.etcdbench.core.result.SeriesColumn;
import org.etcdbench.core.result.SeriesPoint;
import org.etcdbench.core.result.StepEffect;
import org.etcdbench.core.result.WatchLag;
import org.etcdbench.core.result.derived.RequestKind;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Slo;
import org.junit.jupiter.api.Test;

/** A watch slows the writes of one of three members from 2 to 40 ms, between 20 and 40 s. */
class LaggingWatchTest {
  private static final long MS = 1_000_000;

  private static SeriesPoint memory(String member, int second, double bytes) {
    return new SeriesPoint(
        Instant.ofEpochSecond(second),
        SeriesPoint.member(member),
        Map.of(SeriesColumn.RSS_BYTES, bytes));
  }

  private static DisturbStep measure(List<SeriesPoint> points) {
    RequestLog log = new RequestLog();
    for (int i = 0; i < 6000; i++) {
      boolean slow = i % 3 == 1 && i >= 2000 && i < 4000;
      log.add("m" + (i % 3 + 1), MS * 10 * i, Outcome.OK, (slow ? 40 : 2) * MS);
    }
    Map<RequestKind, RequestLog> logs = Map.of(new RequestKind(Operation.PUT, null), log);
    LaggingWatch watch = new LaggingWatch("m2", 50_000, 0, Instant.ofEpochSecond(20));
    StepImpacts run =
        new StepImpacts(
            List.of(
                new StepRecord("event", "what", null, 20_000 * MS, 40_000 * MS, null, null, watch)),
            List.of(),
            60_000 * MS,
            Duration.ZERO);
    return run.withWatches(run.measure(logs, new TreeMap<>()), logs, points).get(0);
  }

  @Test
  void theEffectAndTheRecoveryAreThoseOfTheWatchedMember() {
    RequestImpact impact = measure(List.of()).impacts().get(0);

    assertThat(impact.checked().orElseThrow().conclusion()).isEqualTo(StepEffect.Conclusion.EFFECT);
    assertThat(impact.recovery()).contains(20.0);
  }

  @Test
  void theCostCoversOnlyTheWatchedMemberWhileTheWatchIsOpen() {
    WatchLag lag =
        Objects.requireNonNull(
            measure(
                    List.of(
                        memory("m1", 30, 900),
                        memory("m2", 5, 150),
                        memory("m2", 19, 100),
                        memory("m2", 25, 300),
                        memory("m2", 39, 200),
                        memory("m2", 50, 800)))
                .watch());

    assertThat(lag.seconds()).isEqualTo(20);
    assertThat(lag.before().get(0).responseMs()).containsEntry(Slo.Figure.P50, 2.0);
    assertThat(lag.during().get(0).responseMs()).containsEntry(Slo.Figure.MEAN, 40.0);
    assertThat(lag.residentBeforeBytes()).isEqualTo(100);
    assertThat(lag.residentPeakBytes()).isEqualTo(300);
  }
}
