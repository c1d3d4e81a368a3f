package org.etcdbench.core.internal.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** One day of one member, in steps of 5 minutes. */
class HistoryRulesTest {
  private static final int POINTS = 289;
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  private final Map<Signal, Map<String, double[]>> series = new EnumMap<>(Signal.class);
  private final History history = new History(START, Duration.ofMinutes(5), POINTS, series);

  private void set(Signal signal, IntToDoubleFunction value) {
    series.put(signal, Map.of("m1", IntStream.range(0, POINTS).mapToDouble(value).toArray()));
  }

  private Conclusions check() {
    Conclusions found = new Conclusions();
    HistoryRules.check(history, found);
    return found;
  }

  @Test
  void namesTheTimeTheBucketAndWhatElseHappened() {
    set(Signal.WAL_SYNC_P99_MS, i -> i > 120 && i <= 132 ? 50 : 3);
    set(Signal.WRITES_PER_SEC, i -> i == 125 ? 900 : 100);
    set(Signal.DB_BYTES, i -> i < 122 ? 5e7 : 2e7);

    Problem problem = check().problems().get(0);

    assertThat(problem.severity()).isEqualTo(Severity.WARNING);
    assertThat(problem.sentences().get(0))
        .contains("m1", "32 and 64 ms", "2026-01-01 10:00 to 11:00", "defragmentation", "900");
  }

  @Test
  void aBriefExcessThatHasEndedAndABucketAroundTheLimitAreNotes() {
    set(Signal.WAL_SYNC_P99_MS, i -> i == 5 ? 50 : 3);
    set(Signal.COMMIT_P99_MS, i -> 30);

    assertThat(check().problems()).extracting(Problem::severity).containsExactly(Severity.NOTE);
  }

  @Test
  void aCounterThatIsResetAcrossAGapCountsOnlyRealChanges() {
    set(Signal.LEADER_CHANGES, i -> i < 10 ? 7 : i < 20 ? Double.NaN : i < 100 ? 1 : 6);

    assertThat(history.events())
        .containsExactly(new History.Event(100, History.Kind.LEADER_CHANGE, "m1", 5));
    assertThat(check().problems())
        .extracting(Problem::code, Problem::severity)
        .containsExactly(tuple("elections", Severity.WARNING));
  }

  @Test
  void extrapolatesTheGrowthSinceTheLastDefragmentation() {
    set(Signal.DB_BYTES, i -> i < 50 ? 9e8 : 1e8 + 1e8 * i / 288);
    set(Signal.QUOTA_BYTES, i -> 1.2e9);

    Growth growth = Growth.of(history).orElseThrow();

    assertThat(growth.bytesPerDay()).isCloseTo(1e8, withinPercentage(0.01));
    assertThat(growth.quotaReachedAt())
        .isCloseTo(START.plus(Duration.ofDays(11)), within(1, ChronoUnit.MINUTES));
  }

  @Test
  void growthThatHasStoppedReachesNoQuota() {
    set(Signal.DB_BYTES, i -> 1e8 + 1e7 * Math.min(i, 100));
    set(Signal.QUOTA_BYTES, i -> 2e9);

    assertThat(Growth.of(history).orElseThrow().quotaReachedAt()).isNull();
  }

  @Test
  void timeWithoutDataIsMissingEvidence() {
    set(Signal.HAS_LEADER, i -> i % 4 == 0 ? Double.NaN : 1);

    assertThat(check().gaps()).anyMatch(gap -> gap.what().startsWith("25%"));
    assertThat(check().facts()).isEmpty();
  }
}
