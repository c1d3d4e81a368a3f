package org.etcdbench.core.capacity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.etcdbench.core.load.KnownServer.queue;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs searches with the real load loop against a server of a known capacity. */
class KnownCapacityTest {
  /** Validation uses more, with {@code -Doracle.seeds}. */
  private static final int SEEDS = Integer.getInteger("oracle.seeds", 2);

  private static final double CAPACITY_PER_SEC = 400;

  private static List<Criterion> target(String text) {
    return List.of(Criterion.of(Slo.parse(text)));
  }

  private static Search run(Search search, List<Criterion> criteria, int seed) {
    SimulatedSearch.run(
        search, criteria, random -> queue(CAPACITY_PER_SEC, 5), new SplittableRandom(seed));
    return search;
  }

  @ParameterizedTest
  @ValueSource(strings = {"p99<150ms", "p50<500ms", "p99<1s", "errors<1%"})
  @QuickSystemTest
  void searchesAverageAtMostThreePercentAboveTheCapacityWithAnyTarget(String slo) {
    double meanPerSec =
        IntStream.rangeClosed(1, SEEDS)
            .mapToObj(
                seed ->
                    run(
                        RateSearch.near(Effort.QUICK, target(slo), 200 + 7 * seed, 1e6),
                        target(slo),
                        seed))
            .mapToDouble(search -> search.estimate().orElseThrow().perSec())
            .average()
            .orElseThrow();

    assertThat(meanPerSec / CAPACITY_PER_SEC).isBetween(0.9, 1.03);
  }

  @ParameterizedTest
  @CsvSource({
    "errors<1%, 560, false",
    "p99<2s, 424, false",
    "errors<1%, 360, true",
    "p99<2s, 360, true"
  })
  void aRateHoldsOnlyBelowTheCapacityHoweverLooseItsTarget(
      String slo, double perSec, boolean holds) {
    Bounds bounds =
        run(new RateCheck(Effort.QUICK, target(slo), perSec, false), target(slo), 1).bounds();

    assertThat(bounds.lower().isPresent()).isEqualTo(holds);
    assertThat(bounds.upper().isEmpty()).isEqualTo(holds);
  }

  @Test
  void shortenedTrialsOfACheckAddUpToTheUsualLength() {
    RateCheck check = new RateCheck(Effort.STANDARD, target("p99<2s"), 300, false);
    Trial minute = new Trial(300, false, List.of(new Lateness(60, 18_000, 0, 0, 0)), null);

    check.ended(minute, Duration.ofSeconds(63));
    assertThat(check.next().map(Proposal::atLeast)).contains(Duration.ofSeconds(90));
    check.ended(minute, Duration.ofSeconds(63));
    check.ended(minute, Duration.ofSeconds(63));

    assertThat(check.next()).isEmpty();
  }

  @Test
  void aRateThatFellBehindOnceAndThenPassedIsUndecided() {
    RateCheck check = new RateCheck(Effort.QUICK, target("p99<2s"), 300, false);
    check.ended(new Trial(300, true, List.of(Lateness.NONE), null), Duration.ofSeconds(20));

    Bounds bounds = run(check, target("p99<2s"), 1).bounds();

    assertThat(bounds.lower()).isEmpty();
    assertThat(bounds.upper()).isEmpty();
  }
}
