package org.etcdbench.core.capacity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;
import org.etcdbench.core.result.CapacityEstimate;
import org.etcdbench.core.result.TrialReason;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;

/** Searches on a simulated machine whose capacity is 5,000 requests/s at its usual speed. */
@QuickSystemTest
class DriftingMachineTest {
  private static final List<Criterion> TARGET = List.of(Criterion.of(Slo.parse("p99<100ms")));
  private static final double USUAL_PER_SEC = 5000;

  private final Random random = new Random(1);
  private final List<Proposal> proposals = new ArrayList<>();
  private double logSpeed;

  private static RateSearch search(Effort effort) {
    return RateSearch.near(effort, TARGET, 3000, 1e6);
  }

  private CapacityEstimate run(RateSearch search, Function<Proposal, Trial> machine) {
    for (Optional<Proposal> next = search.next(); next.isPresent(); next = search.next()) {
      proposals.add(next.get());
      search.ended(machine.apply(next.get()), next.get().longest().plusSeconds(3));
    }
    return search.estimate().orElseThrow();
  }

  /** 1% of the requests are late at the capacity, and twice as many at a rate that is 9% higher. */
  private static Trial trial(Proposal proposal, double speed, double measuredSpeed) {
    double seconds = (double) proposal.longest().toSeconds();
    double share = Math.min(1, 0.01 * Math.pow(proposal.perSec() / (USUAL_PER_SEC * speed), 8));
    int episodes = (int) Math.ceil(seconds * 2 * Math.sqrt(share));
    double late = share * seconds;
    Lateness seen =
        new Lateness(
            seconds,
            Math.round(seconds * proposal.perSec()),
            episodes,
            late,
            late * late / episodes);
    return new Trial(proposal.perSec(), share > 0.5, List.of(seen), 8000 * measuredSpeed);
  }

  /**
   * The speed drifts with a standard deviation of 15% over about a minute. Trials and the reference
   * load each have 5% of noise, and one trial in 20 runs at half speed without the reference
   * showing it.
   */
  private Trial drifting(Proposal proposal) {
    logSpeed = 0.8 * logSpeed + 0.09 * random.nextGaussian();
    double disturbance = random.nextInt(20) == 0 ? 0.5 : 1;
    return trial(proposal, noisySpeed() * disturbance, noisySpeed());
  }

  private double noisySpeed() {
    return Math.exp(logSpeed + 0.05 * random.nextGaussian());
  }

  @Test
  void mostQuickSearchesGiveAUsefulIntervalThatIncludesTheUsualCapacity() {
    List<CapacityEstimate> all =
        Stream.generate(() -> run(search(Effort.QUICK), this::drifting)).limit(10).toList();

    assertThat(all)
        .filteredOn(CapacityEstimate::useful)
        .filteredOn(one -> one.lowPerSec() <= USUAL_PER_SEC && USUAL_PER_SEC <= one.highPerSec())
        .hasSizeGreaterThanOrEqualTo(8);
  }

  @Test
  void aSteadyMachineGetsANarrowInterval() {
    CapacityEstimate found = run(search(Effort.QUICK), proposal -> trial(proposal, 1, 1));

    assertThat(found.perSec()).isCloseTo(USUAL_PER_SEC, withinPercentage(5));
    assertThat(found.spread()).isLessThan(1.35);
  }

  @Test
  void aColdFirstTrialDoesNotCapTheEstimate() {
    CapacityEstimate found =
        run(
            search(Effort.QUICK),
            proposal -> trial(proposal, proposal.reason() == TrialReason.FIRST ? 0.45 : 1, 1));

    assertThat(found.perSec()).isCloseTo(USUAL_PER_SEC, withinPercentage(10));
  }

  @Test
  void aSearchWithoutLongTrialsConfirmsOneRateThreeTimesForAMinute() {
    run(search(Effort.STANDARD).withoutLongTrials(), proposal -> trial(proposal, 1, 1));

    Proposal last = proposals.get(proposals.size() - 1);
    assertThat(confirmations()).containsExactly(last, last, last);
    assertThat(last.longest()).isEqualTo(Duration.ofMinutes(1));
  }

  @Test
  void theIntervalReachesDownToAFailedConfirmation() {
    CapacityEstimate found =
        run(
            search(Effort.STANDARD).withoutLongTrials(),
            proposal -> trial(proposal, proposal.reason() == TrialReason.CONFIRM ? 0.7 : 1, 1));

    assertThat(found.lowPerSec()).isLessThanOrEqualTo(confirmations().get(0).perSec());
    assertThat(proposals.get(proposals.size() - 1).perSec())
        .isLessThanOrEqualTo(0.7 * USUAL_PER_SEC);
  }

  private List<Proposal> confirmations() {
    return proposals.stream().filter(one -> one.reason() == TrialReason.CONFIRM).toList();
  }
}
