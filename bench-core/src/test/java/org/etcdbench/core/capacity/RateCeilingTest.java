package org.etcdbench.core.capacity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleFunction;
import org.etcdbench.core.capacity.RateTrials.Ended;
import org.etcdbench.core.result.CapacityResult.End;
import org.etcdbench.core.scenario.Slo;
import org.junit.jupiter.api.Test;

/** Quick searches of a cluster without noise, of which only the lower rates can be tested. */
class RateCeilingTest {
  private static final List<Criterion> TARGET = List.of(Criterion.of(Slo.parse("p99<1s")));

  private final RateSearch search = RateSearch.near(Effort.QUICK, TARGET, 14_000, 1e6);
  private final RateCeiling ceiling = new RateCeiling(search);

  private Ended run(
      double capacityPerSec, double testablePerSec, DoubleFunction<Optional<Ended>> untestable) {
    for (Optional<Proposal> next = search.next(); next.isPresent(); next = search.next()) {
      double perSec = next.get().perSec();
      if (perSec > testablePerSec) {
        Optional<Ended> ended = untestable.apply(perSec);
        if (ended.isPresent()) {
          return ended.get();
        }
      } else {
        ceiling.tried(perSec);
        search.ended(trial(perSec, perSec > capacityPerSec), next.get().longest());
      }
    }
    return ceiling.conclusion();
  }

  private static Trial trial(double perSec, boolean overloaded) {
    return new Trial(perSec, overloaded, List.of(new Lateness(40, 100_000, 0, 0, 0)), null);
  }

  private Optional<Ended> saturated(double perSec) {
    search.skipped(Duration.ofSeconds(10));
    return ceiling.generatorLimited(perSec, "busy");
  }

  @Test
  void findsTheClustersLimitBelowARateThatSaturatedTheGenerator() {
    Ended ended = run(1000, 3000, this::saturated);

    assertThat(ended).isEqualTo(new Ended(End.COMPLETE, ""));
    assertThat(search.estimate().orElseThrow().perSec()).isCloseTo(1000, withinPercentage(5));
  }

  @Test
  void givesALowerBoundNearTheGeneratorsLimitIfTheClusterIsFaster() {
    Ended ended = run(1e6, 3000, this::saturated);

    assertThat(ended.end()).isEqualTo(End.GENERATOR);
    assertThat(search.estimate()).isEmpty();
    assertThat(search.bounds().lower().orElseThrow().perSec()).isBetween(3000 / 1.21, 3000.0);
  }

  @Test
  void blamesTheGeneratorIfItCanTestNoRate() {
    assertThat(run(1000, 0, this::saturated).end()).isEqualTo(End.GENERATOR);
    assertThat(search.bounds()).isEqualTo(new Bounds(null, null));
  }

  @Test
  void givesALowerBoundNearTheHighestRateThatFitsInTheDatabase() {
    Ended ended = run(1e6, 3000, ceiling::withoutRoom);

    assertThat(ended.end()).isEqualTo(End.HIGHEST_ALLOWED);
    assertThat(search.bounds().lower().orElseThrow().perSec()).isBetween(3000 / 1.21, 3000.0);
  }

  @Test
  void failsIfNoRateFitsInTheDatabase() {
    assertThat(run(1000, 0, ceiling::withoutRoom).end()).isEqualTo(End.FAILED);
  }

  @Test
  void keepsItsLowerBoundIfARateThatFittedNoLongerDoes() {
    ceiling.tried(1000);
    search.ended(trial(1000, false), Duration.ofSeconds(10));

    assertThat(ceiling.withoutRoom(1000).map(Ended::end)).contains(End.HIGHEST_ALLOWED);
  }

  @Test
  void theCheckOfOneRateEndsAtOnce() {
    RateCeiling ofCheck = new RateCeiling(new RateCheck(Effort.QUICK, TARGET, 500, false));

    assertThat(ofCheck.generatorLimited(500, "busy").map(Ended::end)).contains(End.GENERATOR);
    assertThat(ofCheck.withoutRoom(500).map(Ended::end)).contains(End.FAILED);
  }
}
