package org.etcdbench.core.observe.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.time.ManualTime;
import org.junit.jupiter.api.Test;

class RecentProbesTest {
  private static final LatencyLimit P99 = LatencyLimit.parse("p99>100ms");

  private final ManualTime time = new ManualTime();
  private final RecentProbes recent = new RecentProbes();

  private void answer(int count, int latencyMs) {
    for (int i = 0; i < count; i++) {
      Probe probe = ask("m1");
      time.advance(Duration.ofMillis(latencyMs));
      probe.succeeded();
    }
  }

  private Probe ask(String member) {
    Probe probe = new Probe(member, time);
    recent.add(probe);
    return probe;
  }

  private Optional<String> violation(String limit) {
    return recent.violation(LatencyLimit.parse(limit), time.nanoTime());
  }

  @Test
  void forgivesOneSlowAnswerInAHundred() {
    answer(50, 3);
    answer(1, 400);
    answer(49, 3);

    assertThat(violation("p99>100ms")).isEmpty();
    assertThat(violation("max>100ms")).isPresent();
  }

  @Test
  void saysHowManyWereSlowAndWhatIsUsual() {
    answer(30, 3);
    answer(1, 250);
    answer(1, 101);

    assertThat(violation("p99>100ms"))
        .contains(
            "2 of the last 32 probe reads exceeded stop-if p99>100ms: max 250 ms (member m1), median 3.0 ms");
  }

  @Test
  void aWindowIsDecidedOnlyOnceEveryMemberHasAnsweredWithinTheLimit() {
    long limitNs = P99.limit().toNanos();
    Probe first = ask("m1");
    Probe second = ask("m2");
    Probe slow = ask("m2");
    first.succeeded();
    assertThat(Probe.answeredWithin(List.of(first), 2, limitNs, time.nanoTime())).isFalse();
    assertThat(Probe.answeredWithin(List.of(first, second), 2, limitNs, time.nanoTime())).isFalse();

    time.advance(P99.limit());
    second.succeeded();
    time.advance(Duration.ofMillis(1));
    slow.succeeded();

    assertThat(Probe.answeredWithin(List.of(first, second), 2, limitNs, time.nanoTime())).isTrue();
    assertThat(Probe.answeredWithin(List.of(first, second, slow), 2, limitNs, time.nanoTime()))
        .isFalse();
  }

  @Test
  void acceptsLatencyAtTheLimit() {
    answer(5, 100);

    assertThat(violation("p99>100ms")).isEmpty();
  }

  @Test
  void countsPendingProbes() {
    answer(10, 3);
    ask("m2");
    ask("m3");
    time.advance(Duration.ofMillis(100));
    assertThat(recent.violation(P99, time.nanoTime())).isEmpty();

    time.advance(Duration.ofMillis(1));

    assertThat(recent.violation(P99, time.nanoTime()))
        .hasValueSatisfying(text -> assertThat(text).contains("2 of the last 12", "101 ms"));
  }

  @Test
  void timesFailuresLikeSuccesses() {
    answer(10, 3);
    ask("m2").failed(Outcome.MISSING_KEY, "the key does not exist");
    ask("m2").failed(Outcome.UNAVAILABLE, "connection refused");
    time.advance(Duration.ofSeconds(5));

    assertThat(violation("max>100ms")).isEmpty();
  }

  @Test
  void needsMoreThanTheShareThatAPercentileTolerates() {
    answer(5, 200);
    assertThat(violation("p50>100ms")).isEmpty();

    answer(1, 200);

    assertThat(violation("p50>100ms")).isPresent();
  }

  @Test
  void forgetsWhatWasLongAgo() {
    answer(2, 200);
    assertThat(violation("p99>100ms")).isPresent();

    answer(RecentProbes.WINDOW_SIZE - 1, 3);

    assertThat(violation("p99>100ms")).isEmpty();
  }
}
