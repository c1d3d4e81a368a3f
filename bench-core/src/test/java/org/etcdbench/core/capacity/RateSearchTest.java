package org.etcdbench.core.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.etcdbench.core.result.TrialReason;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.tier.SystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RateSearchTest {
  private static final List<Criterion> TARGET = List.of(Criterion.of(Slo.parse("p99<20ms")));

  private static final double SERVICE_PER_SEC = 5000;

  /** μ − ln 100 ÷ L: response times of M/M/1 are exponential. */
  private static final double KNOWN_PER_SEC = SERVICE_PER_SEC - Math.log(100) / 0.020;

  /** With a stall of 30 to 150 ms in 20 s; simulated over 12,000 s at each of ten rates. */
  private static final double KNOWN_WITH_STALLS_PER_SEC = 3300;

  private static final double NO_STALLS = Double.POSITIVE_INFINITY;

  private record Found(Bounds bounds, Duration took, List<Proposal> trials) {
    double holds() {
      return bounds.lower().orElseThrow().perSec();
    }

    double fails() {
      return bounds.upper().orElseThrow().perSec();
    }
  }

  private static Found search(Effort effort, VirtualServer server, double firstPerSec) {
    RateSearch search = new RateSearch(effort, TARGET, firstPerSec, 1e6);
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
    return new Found(search.bounds(), server.elapsed().minus(from), trials);
  }

  private static List<Found> searches(Effort effort, double betweenStalls, double slowSeconds) {
    return LongStream.rangeClosed(1, 20)
        .mapToObj(seed -> new VirtualServer(seed, SERVICE_PER_SEC, betweenStalls, slowSeconds))
        .map(server -> search(effort, server, 450))
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"QUICK,1.10", "STANDARD,1.05"})
  @SystemTest
  void findsTheKnownCapacityOfAQueueWithinItsWidth(Effort effort, double width) {
    List<Found> all = searches(effort, NO_STALLS, 0);

    assertThat(all)
        .filteredOn(
            found ->
                found.holds() >= KNOWN_PER_SEC / width && found.holds() <= KNOWN_PER_SEC * width)
        .hasSizeGreaterThanOrEqualTo(19);
    assertThat(all)
        .allSatisfy(found -> assertThat(found.fails()).isGreaterThan(KNOWN_PER_SEC))
        .allSatisfy(found -> assertThat(found.took()).isLessThan(effort.budget().plusSeconds(30)));
  }

  @ParameterizedTest
  @CsvSource({"QUICK", "STANDARD"})
  @SystemTest
  void leavesOpenWhatFewStallsCannotDecide(Effort effort) {
    List<Found> all = searches(effort, 20, 0);

    assertThat(all)
        .filteredOn(
            found ->
                found.holds() <= KNOWN_WITH_STALLS_PER_SEC * 1.05
                    && found.fails() >= KNOWN_WITH_STALLS_PER_SEC)
        .hasSizeGreaterThanOrEqualTo(19);
  }

  @Test
  void isNotMisledByAServerThatStaysSlowAfterAnOverload() {
    List<Found> fast = searches(Effort.QUICK, NO_STALLS, 0);
    List<Found> slow = searches(Effort.QUICK, NO_STALLS, 20);

    assertThat(slow).extracting(Found::holds).isEqualTo(fast.stream().map(Found::holds).toList());
  }

  @Test
  void findsTheSameWhereItBeginsAboveTheCapacity() {
    Found found = search(Effort.STANDARD, new VirtualServer(1, 5000, NO_STALLS, 20), 12_000);

    assertThat(found.trials().get(1).reason()).isEqualTo(TrialReason.LOWER);
    assertThat(found.holds()).isBetween(KNOWN_PER_SEC / 1.05, KNOWN_PER_SEC * 1.05);
  }

  @Test
  void neverTriesMoreThanItMay() {
    VirtualServer server = new VirtualServer(1, SERVICE_PER_SEC, NO_STALLS, 0);
    RateSearch search = new RateSearch(Effort.QUICK, TARGET, 100, 800);
    List<Proposal> trials = new ArrayList<>();
    for (Optional<Proposal> next = search.next(); next.isPresent(); next = search.next()) {
      trials.add(next.get());
      search.ended(server.run(next.get(), TARGET), next.get().longest());
    }

    assertThat(trials).extracting(Proposal::perSec).allMatch(perSec -> perSec <= 800);
    assertThat(search.bounds().lower().orElseThrow().perSec()).isEqualTo(800);
    assertThat(search.bounds().upper()).isEmpty();
  }

  @Test
  void findsNothingWhereNoRateHolds() {
    VirtualServer server = new VirtualServer(1, 40, NO_STALLS, 0);
    Found found = search(Effort.QUICK, server, 450);

    assertThat(found.bounds().lower()).isEmpty();
    assertThat(found.fails()).isLessThan(50);
  }
}
