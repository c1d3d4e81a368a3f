package org.etcdbench.core.capacity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.etcdbench.core.result.CapacityEstimate;
import org.etcdbench.core.result.TrialReason;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RateSearchTest {
  private static final List<Criterion> TARGET = List.of(Criterion.of(Slo.parse("p99<20ms")));
  private static final double SERVICE_PER_SEC = 5000;

  /** μ − ln 100 ÷ L: response times of M/M/1 are exponential. */
  private static final double KNOWN_PER_SEC = SERVICE_PER_SEC - Math.log(100) / 0.020;

  /** With a stall of 30 to 150 ms in 20 s; simulated over 12,000 s at each of ten rates. */
  private static final double KNOWN_WITH_STALLS_PER_SEC = 3300;

  private static final double NO_STALLS = Double.POSITIVE_INFINITY;
  private static final double GUESS_PER_SEC = 3000;

  private record Found(RateSearch search, Duration took, List<Proposal> trials) {
    CapacityEstimate estimate() {
      return search.estimate().orElseThrow();
    }

    boolean includes(double perSec) {
      return estimate().lowPerSec() <= perSec && perSec <= estimate().highPerSec();
    }
  }

  private static Found run(RateSearch search, VirtualServer server) {
    List<Proposal> trials = new ArrayList<>();
    Duration usual = server.median();
    Duration from = server.elapsed();
    for (Optional<Proposal> next = search.next(); next.isPresent(); next = search.next()) {
      Duration before = server.elapsed();
      Trial trial = server.run(next.get(), TARGET);
      if (trial.overloaded()) {
        server.recover(usual);
      }
      search.ended(trial, server.elapsed().minus(before));
      trials.add(next.get());
    }
    return new Found(search, server.elapsed().minus(from), trials);
  }

  private static Found near(Effort effort, double guessPerSec, VirtualServer server) {
    return run(RateSearch.near(effort, TARGET, guessPerSec, 1e6), server);
  }

  private static VirtualServer queue() {
    return new VirtualServer(1, SERVICE_PER_SEC, NO_STALLS, 0);
  }

  private static List<Found> searches(Effort effort, double betweenStalls) {
    return LongStream.rangeClosed(1, 20)
        .mapToObj(seed -> new VirtualServer(seed, SERVICE_PER_SEC, betweenStalls, 0))
        .map(server -> near(effort, GUESS_PER_SEC, server))
        .toList();
  }

  /** A 90% interval includes the truth fewer than 15 times in 20 with a probability of 1%. */
  @ParameterizedTest
  @EnumSource(names = {"QUICK", "STANDARD"})
  @SystemTest
  void estimatesTheKnownCapacityOfAQueueWithinFivePercent(Effort effort) {
    List<Found> all = searches(effort, NO_STALLS);

    assertThat(all)
        .allSatisfy(
            found ->
                assertThat(found.estimate().perSec()).isCloseTo(KNOWN_PER_SEC, withinPercentage(5)))
        .allSatisfy(found -> assertThat(found.took()).isLessThan(effort.budget().plusSeconds(10)));
    assertThat(all)
        .filteredOn(found -> found.includes(KNOWN_PER_SEC))
        .hasSizeGreaterThanOrEqualTo(15);
  }

  @ParameterizedTest
  @EnumSource(names = {"QUICK", "STANDARD"})
  @SystemTest
  void widensTheIntervalWhenRareStallsSetTheLimit(Effort effort) {
    List<Found> all = searches(effort, 20);

    assertThat(all)
        .filteredOn(found -> found.includes(KNOWN_WITH_STALLS_PER_SEC))
        .hasSizeGreaterThanOrEqualTo(15);
    assertThat(all)
        .filteredOn(found -> 0.8 * found.estimate().lowPerSec() < KNOWN_WITH_STALLS_PER_SEC)
        .hasSizeGreaterThanOrEqualTo(19);
  }

  @Test
  void spendsMostOfItsTimeNearTheLimitAndEndsWithALongTrial() {
    Found found = near(Effort.QUICK, GUESS_PER_SEC, queue());

    assertThat(found.trials())
        .filteredOn(trial -> Math.abs(trial.perSec() / KNOWN_PER_SEC - 1) > 0.15)
        .hasSizeLessThanOrEqualTo(3);
    Proposal last = found.trials().get(found.trials().size() - 1);
    assertThat(last.reason()).isEqualTo(TrialReason.CONFIRM);
    assertThat(last.longest()).isGreaterThanOrEqualTo(Duration.ofSeconds(30));
  }

  @Test
  @QuickSystemTest
  void thePassingAndFailingRatesLieOnEitherSideOfTheEstimate() {
    Found found = near(Effort.QUICK, GUESS_PER_SEC, new VirtualServer(3, SERVICE_PER_SEC, 20, 0));

    Bounds bounds = found.search().bounds();
    assertThat(found.estimate().perSec())
        .isBetween(bounds.lower().orElseThrow().perSec(), bounds.upper().orElseThrow().perSec());
  }

  @Test
  void isNotMisledByAServerThatStaysSlowAfterAnOverload() {
    Found found =
        near(Effort.QUICK, GUESS_PER_SEC, new VirtualServer(1, SERVICE_PER_SEC, NO_STALLS, 20));

    assertThat(found.estimate().perSec()).isCloseTo(KNOWN_PER_SEC, withinPercentage(5));
  }

  @Test
  void findsTheSameWhenItStartsAboveTheCapacity() {
    Found found =
        near(Effort.STANDARD, 12_000, new VirtualServer(1, SERVICE_PER_SEC, NO_STALLS, 20));

    assertThat(found.trials().get(1).reason()).isEqualTo(TrialReason.LOWER);
    assertThat(found.estimate().perSec()).isCloseTo(KNOWN_PER_SEC, withinPercentage(5));
  }

  @Test
  void aCautiousSearchNeverExceedsItsEarlierRatesByMoreThanHalf() {
    Found found = run(new RateSearch(Effort.QUICK, TARGET, 600, 1e6), queue());

    double highest = 600;
    for (Proposal trial : found.trials()) {
      assertThat(trial.perSec()).isLessThanOrEqualTo(highest * 1.51);
      highest = Math.max(highest, trial.perSec());
    }
    assertThat(found.estimate().perSec()).isCloseTo(KNOWN_PER_SEC, withinPercentage(10));
  }

  @Test
  void stopsAtTheHighestAllowedRateWithoutAnEstimate() {
    Found found = run(new RateSearch(Effort.QUICK, TARGET, 100, 800), queue());

    assertThat(found.trials()).extracting(Proposal::perSec).allMatch(perSec -> perSec <= 800);
    assertThat(found.search().bounds().lower().orElseThrow().perSec()).isEqualTo(800);
    assertThat(found.search().bounds().upper()).isEmpty();
    assertThat(found.search().estimate()).isEmpty();
  }

  @Test
  void findsNothingWhenNoRatePasses() {
    Found found = near(Effort.STANDARD, 450, new VirtualServer(1, 40, NO_STALLS, 0));

    assertThat(found.search().estimate()).isEmpty();
    assertThat(found.search().bounds().lower()).isEmpty();
    assertThat(found.search().bounds().upper().orElseThrow().perSec())
        .isEqualTo(RateSearch.leastPerSec(TARGET, Effort.STANDARD.longestTrial()));
  }

  @Test
  @QuickSystemTest
  void anOverloadThatDoesNotRecurDoesNotCapTheEstimate() {
    RateSearch search = RateSearch.near(Effort.STANDARD, TARGET, GUESS_PER_SEC, 1e6);
    search.ended(
        new Trial(GUESS_PER_SEC, true, List.of(Lateness.NONE), null), Duration.ofSeconds(11));

    Found found = run(search, queue());

    assertThat(found.trials())
        .anyMatch(
            trial -> trial.reason() == TrialReason.FAILED_ONCE && trial.perSec() == GUESS_PER_SEC);
    assertThat(found.estimate().perSec()).isCloseTo(KNOWN_PER_SEC, withinPercentage(5));
  }

  /**
   * Returns the trials of a server without noise that serves 1,000/s, in which none can be longer.
   */
  private static List<Proposal> ideal(RateSearch search, long longestSeconds) {
    List<Proposal> trials = new ArrayList<>();
    for (Optional<Proposal> next = search.next(); next.isPresent(); next = search.next()) {
      double perSec = next.get().perSec();
      Duration length =
          Duration.ofSeconds(Math.min(longestSeconds, next.get().longest().toSeconds()));
      Lateness none = new Lateness((double) length.toSeconds(), 10_000, 0, 0, 0);
      search.ended(new Trial(perSec, perSec > 1000, List.of(none), null), length);
      trials.add(new Proposal(perSec, length, length, next.get().reason()));
    }
    return trials;
  }

  @Test
  void stopsBeforeItsTimeIsOverOnceASharpLimitIsNarrowAndConfirmed() {
    RateSearch search = RateSearch.near(Effort.QUICK, TARGET, 850, 1e6);

    List<Proposal> trials = ideal(search, 300);

    assertThat(search.settled()).isTrue();
    assertThat(search.estimate().orElseThrow().lowPerSec()).isBetween(880.0, 1000.0);
    assertThat(trials.get(trials.size() - 1).reason()).isEqualTo(TrialReason.CONFIRM);
    assertThat(trials.stream().mapToLong(trial -> trial.longest().toSeconds()).sum())
        .isLessThan(160);
  }

  @Test
  void shortenedConfirmationsAddUpToTheUsualLength() {
    List<Proposal> trials = ideal(RateSearch.near(Effort.STANDARD, TARGET, 850, 1e6), 100);

    assertThat(trials)
        .filteredOn(trial -> trial.reason() == TrialReason.CONFIRM)
        .hasSize(6)
        .containsOnly(trials.get(trials.size() - 1));
  }

  @Test
  void skippedTrialsUseUpTheBudget() {
    RateSearch search = RateSearch.near(Effort.QUICK, TARGET, GUESS_PER_SEC, 1e6);
    Optional<Proposal> first = search.next();

    search.skipped(Duration.ofSeconds(12));
    assertThat(search.next()).isEqualTo(first);

    search.skipped(Effort.QUICK.budget());
    assertThat(search.next()).isEmpty();
  }
}
