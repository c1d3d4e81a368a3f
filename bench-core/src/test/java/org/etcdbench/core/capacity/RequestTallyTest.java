package org.etcdbench.core.capacity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Slo;
import org.junit.jupiter.api.Test;

class RequestTallyTest {
  private static final long MS = 1_000_000;

  private static RequestTally tally(String... targets) {
    List<Criterion> criteria =
        List.of(targets).stream().map(Slo::parse).map(Criterion::of).toList();
    return new RequestTally(criteria, Duration.ofSeconds(20));
  }

  /** 1,000 requests/s for 10 s; those scheduled at the given milliseconds take 100 ms. */
  private static RequestTally withSlow(long... slowMs) {
    RequestTally tally = tally("p99<20ms", "errors<1%");
    for (long ms = 0; ms < 10_000; ms++) {
      long at = ms;
      boolean slow = Arrays.stream(slowMs).anyMatch(from -> at >= from && at < from + 50);
      tally.due(ms * MS);
      tally.ended(Operation.PUT, ms * MS, true, slow ? 100 * MS : MS);
    }
    return tally;
  }

  @Test
  void countsLateRequestsThatLieTogetherAsOneEpisode() {
    Lateness late = withSlow(1000, 1300, 5000).lateness(10_020 * MS).get(0);

    assertThat(late.episodes()).isEqualTo(2);
    assertThat(late.requests()).isEqualTo(10_000);
    assertThat(late.share()).isCloseTo(0.015, within(1e-9));
    assertThat(late.halfWidth()).isCloseTo(1.645 * Math.hypot(0.1, 0.05) / 10, within(1e-9));
  }

  @Test
  void countsOverduePendingRequestsAsLate() {
    RequestTally tally = tally("p99<20ms");
    tally.due(0);
    tally.due(990 * MS);

    Lateness late = tally.lateness(1000 * MS).get(0);

    assertThat(late.requests()).isEqualTo(1);
    assertThat(late.episodes()).isEqualTo(1);
  }

  @Test
  void theFinalCountIncludesTheLastRequestsUnlessTheyWereNeverSent() {
    RequestTally tally = tally("p99<100ms");
    for (long ms = 0; ms < 10_000; ms++) {
      tally.due(ms * MS);
      if (ms < 9990) {
        tally.ended(Operation.PUT, ms * MS, true, ms < 9800 ? MS : 127 * MS);
      }
    }

    // a pause of the generator can also hide the end of the load from its last check
    assertThat(tally.lateness(9850 * MS).get(0).share()).isZero();
    Lateness late = tally.finalLateness(9850 * MS).get(0);
    assertThat(late.requests()).isEqualTo(9990);
    assertThat(late.share()).isCloseTo(190 / 9990.0, within(1e-9));
  }

  @Test
  void countsOnlyFailuresForATargetOfErrors() {
    RequestTally tally = tally("errors<1%");
    tally.due(0);
    tally.due(MS);
    tally.due(2 * MS);
    tally.ended(Operation.PUT, 0, true, 5000 * MS);
    tally.ended(Operation.PUT, MS, false, 10 * MS);

    assertThat(tally.lateness(1000 * MS).get(0).share()).isCloseTo(1 / 3.0, within(1e-9));
  }

  @Test
  void knowsForHowLongMostRequestsHaveBeenLate() {
    RequestTally tally = tally("p99<20ms");
    for (long ms = 0; ms < 10_000; ms++) {
      tally.due(ms * MS);
      tally.ended(Operation.PUT, ms * MS, true, ms < 4000 ? MS : 30 * MS);
    }

    assertThat(tally.overloadedFor(3000 * MS)).isZero();
    assertThat(tally.overloadedFor(9020 * MS)).isEqualTo(Duration.ofSeconds(5));
  }

  @Test
  void searchesOnlyForWhatSingleRequestsCanMiss() {
    assertThatThrownBy(() -> Criterion.of(Slo.parse("mean<20ms")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("p50, p90, p99, p99.9 and errors");
    assertThat(Criterion.of(Slo.parse("p99.9<20ms")).leastRequests()).isEqualTo(3000);
  }

  @Test
  void aTargetOfOneKindCountsNoOtherAndThatOfEventsWaitsForWatchers() {
    RequestTally kinds =
        new RequestTally(
            Stream.of("range.p99<10ms", "put.p99<10ms", "watch.p99<10ms")
                .map(Slo::parse)
                .map(Criterion::of)
                .toList(),
            Duration.ofSeconds(1));
    for (Operation kind : List.of(Operation.RANGE, Operation.RANGE, Operation.PUT)) {
      kinds.due(0);
      kinds.made(kind, 0);
      kinds.ended(kind, 0, true, 1_000_000);
    }
    kinds.watched(0, 20_000_000);

    assertThat(kinds.lateness(500_000_000))
        .extracting(Lateness::requests, Lateness::episodes)
        .containsExactly(tuple(2L, 0), tuple(1L, 0), tuple(1L, 1));
  }

  @Test
  void includesLateRequestsOfOtherWorkers() {
    List<Criterion> target = List.of(Criterion.of(Slo.parse("p99<10ms")));
    RequestTally own = new RequestTally(target, Duration.ofSeconds(1));
    RequestTally other = new RequestTally(target, Duration.ofSeconds(1));
    own.due(0);
    own.ended(Operation.PUT, 0, true, 1_000_000);
    other.due(0);
    other.ended(Operation.PUT, 0, true, 20_000_000);

    own.add(other.counts());

    assertThat(own.lateness(500_000_000).get(0).share()).isCloseTo(0.5, within(1e-9));
  }
}
