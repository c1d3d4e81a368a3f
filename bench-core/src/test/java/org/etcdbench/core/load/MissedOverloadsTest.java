package org.etcdbench.core.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.etcdbench.core.load.KnownServer.fixed;
import static org.etcdbench.core.load.KnownServer.groupCommit;
import static org.etcdbench.core.load.KnownServer.queue;
import static org.etcdbench.core.load.SimulatedLoad.open;

import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.Scenario;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Measures how often chance hides an overload, or imitates one, in a window of 5 s. Each case
 * prints its row of the table in {@code docs/reference/validation.md}, which uses {@code
 * -Doracle.seeds=200}.
 */
class MissedOverloadsTest {
  private static final int SEEDS = Integer.getInteger("oracle.seeds", 5);

  private static final double WINDOW_MS = 5000;

  /** The source of variation in addition to the Poisson arrivals. */
  enum Noise {
    NONE,
    GROUP_COMMIT,
    LATENCY,
    SLOWLY_CHANGING_LATENCY,
    SERVICE_TIME;

    KnownServer at(double perSec, int seed) {
      SplittableRandom random = new SplittableRandom(seed);
      return switch (this) {
        case NONE -> queue(perSec, 5);
        case GROUP_COMMIT -> queue(perSec, 5).then(groupCommit(random.nextDouble(50, 260), seed));
        case LATENCY ->
            queue(perSec, 5).then((connection, nowMs) -> nowMs + random.nextDouble(500));
        case SLOWLY_CHANGING_LATENCY -> queue(perSec, 5).then(wave(random.nextDouble()));
        case SERVICE_TIME -> queue(atMs -> perSec / random.nextExponential());
      };
    }
  }

  /** A latency that rises from 0 to 500 ms and falls again, once in two windows. */
  private static KnownServer wave(double phase) {
    return (connection, nowMs) ->
        nowMs + 250 * (1 + Math.sin(2 * Math.PI * (phase + nowMs / (2 * WINDOW_MS))));
  }

  /** The windows that are called overloaded if their actual arrivals are this share of capacity. */
  private static long overloads(Noise noise, int requests, double utilization) {
    Scenario load = open(requests * 1000 / WINDOW_MS, Arrival.POISSON, WINDOW_MS);
    return IntStream.rangeClosed(1, SEEDS)
        .filter(
            seed -> {
              double capacityPerSec = measure(load, fixed(1), seed).okPerSec() / utilization;
              return measure(load, noise.at(capacityPerSec, seed), seed).runs().get(0).fellBehind();
            })
        .count();
  }

  private static ScenarioResult measure(Scenario load, KnownServer server, int seed) {
    return new SimulatedLoad(load, server, seed, LoadWatch.NONE).measure();
  }

  @ParameterizedTest
  @CsvSource({
    "NONE, 100, 40, 10",
    "NONE, 500, 5, 5",
    "GROUP_COMMIT, 1000, 10, 5",
    "LATENCY, 1000, 15, 5",
    "SLOWLY_CHANGING_LATENCY, 1000, 35, 65",
    "SERVICE_TIME, 1000, 25, 5",
    "SERVICE_TIME, 5000, 15, 5"
  })
  void errorsStayWithinTheKnownLimits(
      Noise noise, int requests, int mostMissedPct, int mostFalsePct) {
    long missed = SEEDS - overloads(noise, requests, 1.05);
    long falselyFound = overloads(noise, requests, 0.9);

    System.out.printf(
        Locale.ROOT,
        "%s, %d requests: of %d windows, %d overloads missed, %d served loads called overloaded%n",
        noise,
        requests,
        SEEDS,
        missed,
        falselyFound);
    assertThat(missed).isLessThanOrEqualTo((long) Math.ceil(SEEDS * mostMissedPct / 100.0));
    assertThat(falselyFound).isLessThanOrEqualTo((long) Math.ceil(SEEDS * mostFalsePct / 100.0));
  }
}
