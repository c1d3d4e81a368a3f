package org.etcdbench.diagnose.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.EnumMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.etcdbench.diagnose.fault.Severity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One day in steps of 5 minutes. */
class HistoryRulesTest {
  private static final int POINTS = 289;
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  private final Map<Signal, Map<String, double[]>> series = new EnumMap<>(Signal.class);
  private final History history =
      new History(START, new Windows(Duration.ofMinutes(5), Windows.USUAL_SCRAPE), POINTS, series);

  private void set(Signal signal, IntToDoubleFunction value) {
    set("m1", signal, value);
  }

  private void set(String member, Signal signal, IntToDoubleFunction value) {
    series
        .computeIfAbsent(signal, first -> new TreeMap<>())
        .put(member, IntStream.range(0, POINTS).mapToDouble(value).toArray());
  }

  private Conclusions check() {
    Conclusions found = new Conclusions();
    HistoryRules.check(history, found);
    return found;
  }

  @Test
  void namesTheTimeTheBucketAndWhatElseHappened() {
    set(Signal.WAL_SYNC_P99_MS, i -> i > 120 && i <= 132 ? 50 : 3);
    set(Signal.WRITES_PER_SEC, i -> i > 120 && i <= 130 ? 900 : 100);
    set(Signal.DB_BYTES, i -> i < 122 ? 5e7 : 2e7);

    Problem problem = check().problems().get(0);

    assertThat(problem.severity()).isEqualTo(Severity.WARNING);
    assertThat(problem.sentences().get(0))
        .contains("m1", "32 and 64 ms", "2026-01-01 10:00 to 11:00", "defragmented", "900");
  }

  @ParameterizedTest
  @CsvSource({"0, true", "1, true", "5, false"})
  void aSizeThatEndsJustBeforeThePeriodIsJudgedAndAnOlderOneIsMissing(
      int emptyPoints, boolean judged) {
    set(Signal.HAS_LEADER, i -> 1);
    set(Signal.DB_BYTES, i -> i < POINTS - emptyPoints ? 9e8 : Double.NaN);
    set(Signal.QUOTA_BYTES, i -> 1e9);

    Conclusions found = check();

    assertThat(found.problems()).hasSize(judged ? 1 : 0);
    assertThat(found.gaps())
        .filteredOn(gap -> gap.what().contains("quota"))
        .hasSize(judged ? 0 : 1);
  }

  @ParameterizedTest
  @CsvSource({
    "LONG_SYNCS_PER_SEC, 1, slow-disk, NOTE",
    "LONG_SYNCS_PER_SEC, 2, slow-disk, WARNING",
    "LATE_HEARTBEATS_PER_SEC, 48, late-heartbeats, NOTE",
    "LATE_HEARTBEATS_PER_SEC, 49, late-heartbeats, WARNING"
  })
  void stallsAreCountedAndWeighedByThePeriod(
      Signal signal, int count, String code, Severity severity) {
    set(signal, i -> i == 120 ? count / 300.0 : 1e-15);

    assertThat(check().problems())
        .extracting(Problem::code, Problem::severity, one -> one.evidence().get(0).value())
        .containsExactly(tuple(code, severity, (double) count));
  }

  @Test
  void withoutTheCounterOfLeaderChangesElectionsAreCountedOrMissing() {
    assertThat(check().gaps()).anyMatch(gap -> gap.what().contains("leader changes"));

    set(Signal.ELECTIONS_WON, i -> i == 7 || i == 8 ? 2 : Double.NaN);

    assertThat(check().problems())
        .extracting(Problem::code, Problem::severity)
        .containsExactly(tuple("elections", Severity.WARNING));
  }

  @Test
  void aDatabaseWithoutAQuotaMayGrow() {
    set(Signal.DB_BYTES, i -> 1e9 + 1e7 * i);
    set(Signal.QUOTA_BYTES, i -> -1);

    assertThat(check().problems()).isEmpty();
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
  void singleSlowMomentsAreANoteUnlessTheyFillMuchOfTheTime() {
    set(Signal.WAL_SYNC_P99_MS, i -> i % 100 == 50 || i % 100 == 51 ? 50 : 3);
    assertThat(check().problems()).extracting(Problem::severity).containsExactly(Severity.NOTE);

    set(Signal.WAL_SYNC_P99_MS, i -> i % 12 == 5 ? 50 : 3);
    assertThat(check().problems()).extracting(Problem::severity).containsExactly(Severity.WARNING);
  }

  @Test
  void aLongPeriodIsReportedWithItsUsualValueRatherThanAHigherSpike() {
    set(Signal.WAL_SYNC_P99_MS, i -> i == 5 || i == 110 ? 900 : i > 100 && i <= 124 ? 50 : 3);

    Evidence evidence = check().problems().get(0).evidence().get(0);

    assertThat(evidence.value()).isEqualTo(32);
    assertThat(evidence.period()).isEqualTo(new Evidence.Period(history.at(100), history.at(124)));
  }

  @ParameterizedTest
  @CsvSource({"0.8, NOTE", "0.4, WARNING", "0, CRITICAL"})
  void aLostLeaderRanksByTheTimeWithoutOne(double shareWithLeader, Severity severity) {
    set(Signal.HAS_LEADER, i -> i == 50 ? shareWithLeader : 1);

    assertThat(check().problems())
        .extracting(Problem::code, Problem::severity)
        .containsExactly(tuple("no-leader", severity));
  }

  @ParameterizedTest
  @CsvSource({"0, quorum-lost", "1, member-down"})
  void failedScrapesOfAMajorityAreALostQuorumUnlessAMemberHasALeader(int hasLeader, String code) {
    IntPredicate outage = i -> i > 50 && i < 55;
    set(Signal.UP, i -> 1);
    set(Signal.HAS_LEADER, i -> outage.test(i) ? hasLeader : 1);
    set("m2", Signal.UP, i -> outage.test(i) ? 0 : 1);
    set("m3", Signal.UP, i -> outage.test(i) ? 0 : 1);

    assertThat(check().problems().get(0).code()).isEqualTo(code);
  }

  @Test
  void aMemberThatOnlyItsPeersCannotReachIsFound() {
    set(Signal.PEER_FAILURES_PER_SEC, i -> i > 50 && i < 60 ? 10 : 0);
    set(Signal.UP, i -> 1);
    assertThat(check().problems()).extracting(Problem::code).containsExactly("peers");

    set(Signal.UP, i -> i > 50 && i < 60 ? 0 : 1);
    assertThat(check().problems()).extracting(Problem::code).doesNotContain("peers");
  }

  @Test
  void aMemberThatJoinsIsAnEventAndNoGap() {
    set(Signal.HAS_LEADER, i -> 1);
    set("m4", Signal.HAS_LEADER, i -> i < 100 ? Double.NaN : 1);
    set("m4", Signal.WAL_SYNC_P99_MS, i -> i < 101 ? Double.NaN : 50);

    assertThat(history.events())
        .containsExactly(new History.Event(100, History.Kind.JOIN, "m4", 1));
    assertThat(check().problems().get(0).sentences().get(0)).contains("m4 joined");
    assertThat(check().gaps()).noneMatch(gap -> gap.what().contains("%"));
    assertThat(check().gaps()).anyMatch(gap -> gap.what().endsWith("WAL syncs on m1"));
  }

  @Test
  void aRecentRunawayIsNotHiddenByTheCalmBeforeIt() {
    set(Signal.DB_BYTES, i -> 1e8 + 1e4 * i + 3e7 * Math.max(0, i - 268));
    set(Signal.QUOTA_BYTES, i -> 2e9);

    assertThat(Growth.of(history).orElseThrow().bytesPerDay())
        .isCloseTo(3e7 * 288, withinPercentage(1));
    assertThat(check().problems()).extracting(Problem::code).containsExactly("near-quota");
  }

  @Test
  void oneImportAndTheRefillAfterRegularDefragmentationAreNoTrend() {
    set(Signal.QUOTA_BYTES, i -> 2e9);
    set(Signal.DB_BYTES, i -> i < 200 ? 1e8 : 1.2e9);
    assertThat(Growth.of(history).orElseThrow().bytesPerDay()).isZero();

    set(Signal.DB_BYTES, i -> 4e8 + 1e7 * (i % 60));
    assertThat(Growth.of(history).orElseThrow().bytesPerDay()).isZero();
  }

  @Test
  void halfAnHourWithoutDataIsMissingEvidence() {
    set(Signal.HAS_LEADER, i -> i > 60 && i <= 66 ? Double.NaN : 1);

    assertThat(check().gaps()).anyMatch(gap -> gap.what().contains("05:00 to 05:30"));
  }

  @Test
  void timeWithoutDataIsMissingEvidence() {
    set(Signal.HAS_LEADER, i -> i % 4 == 0 ? Double.NaN : 1);

    assertThat(check().gaps()).anyMatch(gap -> gap.what().startsWith("25%"));
    assertThat(check().facts()).isEmpty();
  }
}
