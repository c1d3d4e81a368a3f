package org.etcdbench.core.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.math.Quantiles;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.etcdbench.core.load.KnownServer;
import org.etcdbench.core.result.CapacityEstimate;
import org.etcdbench.core.result.CapacityResult;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Measures how often quick searches find a known capacity. Each case prints its row of the table in
 * {@code bench-jmh/RESULTS.md}, which uses {@code -Doracle.seeds=40}.
 */
@QuickSystemTest
class SearchAccuracyTest {
  private static final int SEEDS = Integer.getInteger("oracle.seeds", 4);

  /** Tune the model with other seeds than those that validate it. */
  private static final int FIRST_SEED = Integer.getInteger("oracle.firstSeed", 1);

  /** The targets are counts in this many searches. */
  private static final int OF = 40;

  private record Found(CapacityResult result, Duration took) {
    boolean decided() {
      return result.holds().isPresent()
          && result.estimated().filter(CapacityEstimate::useful).isPresent();
    }

    boolean covers(double perSec) {
      return result
          .estimated()
          .filter(estimate -> estimate.lowPerSec() <= perSec && perSec <= estimate.highPerSec())
          .isPresent();
    }

    double planningPerSec() {
      return result.planningPerSec().orElse(0.0);
    }
  }

  private static Found run(
      RateSearch search,
      Slo target,
      Function<SplittableRandom, KnownServer> servers,
      SplittableRandom random) {
    Duration took = SimulatedSearch.run(search, List.of(Criterion.of(target)), servers, random);
    CapacityResult result =
        new CapacityResult(
            Scenarios.put(3, 1),
            1,
            List.of(target),
            null,
            search.bounds().lower().map(RateEvidence::perSec).orElse(null),
            search.bounds().upper().map(RateEvidence::perSec).orElse(null),
            search.settled(),
            CapacityResult.End.COMPLETE,
            "",
            List.of(),
            search.estimate().orElse(null));
    return new Found(result, took);
  }

  private static List<Found> forEachSeed(Function<SplittableRandom, Found> search) {
    return IntStream.range(FIRST_SEED, FIRST_SEED + SEEDS)
        .mapToObj(SplittableRandom::new)
        .map(search)
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "SHARP_LIMIT, 38, 0.72",
    "EXPONENTIAL_SERVICE, 38, 0.65",
    "VARYING_SPEED, 35, 0.65",
    "STALLS, 9, 0.3"
  })
  void mostIntervalsCoverTheCapacityAndAlmostNoPlanExceedsIt(
      SearchedServer server, int leastDecided, double leastPlannedShare) {
    List<Criterion> criteria = List.of(Criterion.of(server.target()));
    double truePerSec = server.capacityPerSec();

    List<Found> all =
        forEachSeed(
            random ->
                run(
                    RateSearch.near(Effort.QUICK, criteria, random.nextDouble(300, 800), 1e6),
                    server.target(),
                    server::start,
                    random));

    long decided = all.stream().filter(Found::decided).count();
    long covered = all.stream().filter(one -> one.covers(truePerSec)).count();
    long tooHigh = all.stream().filter(one -> one.planningPerSec() > truePerSec).count();
    double plannedShare =
        Quantiles.median().compute(all.stream().map(Found::planningPerSec).toList()) / truePerSec;
    System.out.printf(
        Locale.ROOT,
        "%s: %d searches, %d decided, %d covered, %d too high, median plan %.1f%%, mean %.0f s%n",
        server,
        SEEDS,
        decided,
        covered,
        tooHigh,
        100 * plannedShare,
        all.stream().mapToLong(one -> one.took().toSeconds()).average().orElseThrow());
    assertThat(decided).isGreaterThanOrEqualTo(leastDecided * SEEDS / OF);
    assertThat(covered).isGreaterThanOrEqualTo(34 * SEEDS / OF);
    assertThat(tooHigh).isLessThanOrEqualTo(SEEDS / OF);
    assertThat(plannedShare).isGreaterThanOrEqualTo(leastPlannedShare);
  }

  @Test
  void aCautiousSearchPlansForAtLeastTwoThirdsOfASlowLink() {
    Slo target = Slo.parse("p99<1s");
    List<Criterion> criteria = List.of(Criterion.of(target));

    List<Found> all =
        forEachSeed(
            random ->
                run(
                    new RateSearch(Effort.QUICK, criteria, 50, 500),
                    target,
                    unused -> KnownServer.queue(200, 1),
                    random));

    assertThat(all).allSatisfy(one -> assertThat(one.planningPerSec()).isBetween(130.0, 200.0));
  }
}
