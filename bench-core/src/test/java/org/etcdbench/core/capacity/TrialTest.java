package org.etcdbench.core.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.etcdbench.core.result.TrialVerdict;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Slo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrialTest {
  private static List<Criterion> target(String text) {
    return List.of(Criterion.of(Slo.parse(text)));
  }

  /** 20 s at 1,000 requests/s, with all late requests in one episode. */
  private static Trial withLate(double pct) {
    double lateSeconds = 20 * pct / 100;
    return new Trial(
        1000,
        false,
        List.of(new Lateness(20, 20_000, 1, lateSeconds, lateSeconds * lateSeconds)),
        null);
  }

  @ParameterizedTest
  @CsvSource({
    "p99<100ms, 0.2, HOLDS, HOLDS",
    "p99<100ms, 0.9, HOLDS, UNDECIDED",
    "p99<100ms, 1.5, UNDECIDED, UNDECIDED",
    "p99<100ms, 2.1, FAILS, FAILS",
    "p99<100ms, 31, FAILS, FAILS",
    "p99<100ms, 100, FAILS, FAILS",
    "p50<100ms, 60, UNDECIDED, UNDECIDED",
    "p50<100ms, 70, FAILS, FAILS"
  })
  void aClearMissFailsEvenInOneEpisode(
      String slo, double latePct, TrialVerdict outcome, TrialVerdict proven) {
    assertThat(withLate(latePct).outcome(target(slo))).isEqualTo(outcome);
    assertThat(withLate(latePct).verdict(target(slo))).isEqualTo(proven);
  }

  @Test
  void tooFewRequestsCannotPass() {
    Trial few = new Trial(10, false, List.of(new Lateness(20, 200, 0, 0, 0)), null);

    assertThat(few.outcome(target("p99<100ms"))).isEqualTo(TrialVerdict.UNDECIDED);
  }

  @ParameterizedTest
  @CsvSource({"10, true", "300, false"})
  void anEarlyStallEndsOnlyATrialThatCannotAbsorbIt(int seconds, boolean ends) {
    RequestTally tally = new RequestTally(target("p99<100ms"), Duration.ofSeconds(seconds));
    for (long ms = 0; ms < 10_000; ms++) {
      tally.due(ms * 1_000_000);
      tally.ended(Operation.PUT, ms * 1_000_000, true, ms < 1000 ? 500_000_000 : 1_000_000);
    }

    assertThat(
            new TrialRule(Duration.ofSeconds(seconds)).decide(tally, 10_000_000_000L).isPresent())
        .isEqualTo(ends);
  }
}
