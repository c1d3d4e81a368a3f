package org.etcdbench.core.result;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.etcdbench.testing.RecordBuilder;
import org.junit.jupiter.api.Test;

/** m1 leads, and has a fast disk. */
class StoredRoundTripsTest {
  private static final Instant FROM = Instant.parse("2026-01-31T12:00:00Z");
  private static final int SECONDS = 10;
  private static final double FAST_MS = 1;
  private static final double SLOW_MS = 28;
  private static final double OTHERS_PER_SEC = 5_000;

  private final ResultSamples samples = new ResultSamples();

  private record Follower(double syncMs, double roundTripMs) {}

  private static Follower fast(double roundTripMs) {
    return new Follower(FAST_MS, roundTripMs);
  }

  private static Follower slow(double roundTripMs) {
    return new Follower(SLOW_MS, roundTripMs);
  }

  private RunResult underWrites(Follower... followers) {
    return run(true, OTHERS_PER_SEC, followers);
  }

  private RunResult onlyReadsUnderWrites(Follower... followers) {
    return run(false, OTHERS_PER_SEC, followers);
  }

  private RunResult run(boolean lookups, double othersPerSec, Follower... followers) {
    RunResult run = samples.run(ResultSamples.put(followers.length + 1), 1, 5, 0);
    double perSec = 1.2 * run.okPerSec() + othersPerSec - 1;
    Map<String, Double> tripsMs = new HashMap<>();
    for (int i = 0; i < followers.length; i++) {
      tripsMs.put("m" + (i + 2), followers[i].roundTripMs());
    }
    List<MemberMetrics> members =
        IntStream.rangeClosed(0, followers.length)
            .mapToObj(i -> metrics(i + 1, i == 0 ? FAST_MS : followers[i - 1].syncMs(), perSec))
            .toList();
    RoundTrips trips = new RoundTrips("m1", tripsMs, 0.3, lookups ? Map.of("m1", 0.3) : null);
    return RecordBuilder.copyOf(run)
        .with(RunResult::run, 1)
        .with(
            RunResult::observed,
            ResultParts.observations(members)
                .with(Observations::membersHere, List.of())
                .with(Observations::roundTrips, trips)
                .build())
        .with(RunResult::findings, List.of())
        .build();
  }

  private static MemberMetrics metrics(int number, double syncMs, double perSec) {
    double leads = number == 1 ? 1 : 0;
    return new MemberMetrics(
        "m" + number,
        "http://127.0.0.1:1/metrics",
        FROM,
        FROM.plusSeconds(SECONDS),
        SECONDS,
        0,
        null,
        false,
        Map.of(
            "etcd_server_is_leader",
            new MetricReading.Gauge(leads, leads, leads, leads, leads),
            "etcd_server_proposals_committed_total",
            new MetricReading.Counter(perSec * SECONDS),
            "etcd_disk_wal_fsync_duration_seconds",
            new MetricReading.Histogram(1000, syncMs, List.of())));
  }

  /** The round trips of the first run, from m2 on. */
  private static List<Double> readMs(RunResult... runs) {
    return List.copyOf(
        StoredRoundTrips.of(runs[0], List.of(runs)).orElseThrow().toLeaderMs().values());
  }

  @Test
  void aSlowMemberHasItsLowestRoundTripOfAllRunsUnderWrites() {
    assertThat(readMs(underWrites(fast(0.4), slow(14.8)), underWrites(fast(0.5), slow(0.3))))
        .containsExactly(0.4, 0.3);
  }

  @Test
  void aFastMemberStaysDistantIfOneRunMissedItsDistance() {
    assertThat(readMs(underWrites(fast(0.4), fast(40)), underWrites(fast(0.4), fast(0))))
        .containsExactly(0.4, 35.5);
  }

  @Test
  void aSlowMemberStaysDistantIfLookupsFoundItInEveryRun() {
    assertThat(readMs(underWrites(fast(0.4), slow(21)), underWrites(fast(0.4), slow(20))))
        .containsExactly(0.4, 20.0);
  }

  @Test
  void eachRunKeepsItsRoundTripsWithoutOtherWriters() {
    assertThat(readMs(run(false, 0, fast(0.4), slow(21)), run(false, 0, fast(0.2), slow(20))))
        .containsExactly(0.4, 21.0);
  }

  @Test
  void aBusySlowMemberIsAsNearAsTheOthersIfItsSyncsExplainItsReads() {
    assertThat(readMs(onlyReadsUnderWrites(fast(0.4), fast(40), slow(14.8), slow(113))))
        .containsExactly(0.4, 40.0, 0.4, 0.4);
  }

  @Test
  void aBusySlowMemberStaysDistantIfItsSyncsCannotExplainItsReads() {
    assertThat(readMs(onlyReadsUnderWrites(fast(0.4), slow(150)))).containsExactly(0.4, 150.0);
  }

  @Test
  void aSlowMemberStaysDistantIfItWasMostlyIdle() {
    assertThat(readMs(run(false, 3, fast(0.4), slow(20)))).containsExactly(0.4, 20.0);
  }

  @Test
  void roundTripsAreUnknownIfSyncsExplainTheReadsOfEveryFollower() {
    assertThat(StoredRoundTrips.of(onlyReadsUnderWrites(slow(20), slow(25)), List.of())).isEmpty();
  }
}
