package org.etcdbench.core.disturb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import org.etcdbench.core.result.RequestImpact;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Outcome;
import org.junit.jupiter.api.Test;

class ImpactsTest {
  private static final long MS = Duration.ofMillis(1).toNanos();
  private static final long S = Duration.ofSeconds(1).toNanos();

  /** 1,000 requests a second on two members, each of which takes 2 ms. */
  private static RequestLog steady(long fromNs, long toNs, RequestLog log) {
    for (long dueNs = fromNs; dueNs < toNs; dueNs += MS) {
      log.add(dueNs / MS % 2 == 0 ? "m1" : "m2", dueNs, Outcome.OK, 2 * MS);
    }
    return log;
  }

  @Test
  void findsTheGapOfAnElectionAndWhatWasDueInIt() {
    RequestLog log = steady(0, 10 * S, new RequestLog());
    for (long dueNs = 10 * S; dueNs < 12 * S; dueNs += MS) {
      boolean fails = dueNs / MS % 4 == 0;
      log.add("m1", dueNs, fails ? Outcome.UNAVAILABLE : Outcome.OK, 12 * S + 5 * MS - dueNs);
    }
    steady(12 * S, 30 * S, log);

    RequestImpact impact = impact(Operation.PUT, log, 10 * S, 30 * S);

    // the gap runs from the last response before the election to the first one after it
    assertThat(impact.gapMs()).isCloseTo(2000, within(3.0));
    assertThat(impact.dueInGap()).isBetween(1999L, 2003L);
    assertThat(impact.failed()).isEqualTo(500);
    assertThat(impact.longestMs()).isEqualTo(2005);
    assertThat(impact.memberGapsMs().keySet()).containsExactly("m1", "m2");
    assertThat(impact.p99Before()).hasValue(2.0);
    assertThat(impact.recovery()).hasValue(2.0);
    assertThat(impact.p99Meanwhile().orElseThrow()).isGreaterThan(1800);
    assertThat(impact.p99After()).hasValue(2.0);
  }

  @Test
  void noticesNothingWhereNothingHappens() {
    RequestLog log = steady(0, 30 * S, new RequestLog());

    RequestImpact impact = impact(Operation.PUT, log, 10 * S, 30 * S);

    assertThat(impact.gapMs()).isLessThan(4);
    assertThat(impact.failed()).isZero();
    assertThat(impact.recovery()).hasValue(0.0);
  }

  @Test
  void saysThatItHasNotRecoveredWhileMostRequestsFail() {
    RequestLog log = steady(0, 10 * S, new RequestLog());
    for (long dueNs = 10 * S; dueNs < 30 * S; dueNs += MS) {
      log.add("m1", dueNs, Outcome.UNAVAILABLE, MS);
    }

    RequestImpact impact = impact(Operation.PUT, log, 10 * S, 30 * S);

    assertThat(impact.gapMs()).isCloseTo(20_000, within(3.0));
    assertThat(impact.recovery()).isEmpty();
    assertThat(impact.p99Meanwhile()).isEmpty();
  }

  @Test
  void givesNoPercentileOfFewRequests() {
    RequestLog log = steady(0, S / 2, new RequestLog());

    assertThat(impact(Operation.RANGE, log, S / 2, S).p99Before()).isEmpty();
  }

  @Test
  void recoversWhileOneOfThreeMembersStaysDown() {
    RequestLog log = new RequestLog();
    for (long i = 0; i < 30_000; i++) {
      boolean down = i >= 10_000 && i % 3 == 0;
      log.add("m" + i % 3, i * MS, down ? Outcome.UNAVAILABLE : Outcome.OK, (1 + i % 10) * MS);
    }

    assertThat(impact(Operation.PUT, log, 10 * S, 30 * S).recovery()).hasValue(0.0);
  }

  private static RequestImpact impact(
      Operation operation, RequestLog log, long atNs, long untilNs) {
    return new Impacts(operation, log, null).of(new Span(0, atNs), 0, atNs, untilNs, "");
  }
}
