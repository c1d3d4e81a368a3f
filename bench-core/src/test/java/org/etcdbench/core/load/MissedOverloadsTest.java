package org.etcdbench.core.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.etcdbench.core.load.KnownServer.fixed;
import static org.etcdbench.core.load.KnownServer.groupCommit;
import static org.etcdbench.core.load.KnownServer.queue;
import static org.etcdbench.core.load.KnownServer.slowedQueue;
import static org.etcdbench.core.load.SimulatedLoad.judgeRuns;
import static org.etcdbench.core.load.SimulatedLoad.open;

import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Measures how often chance hides an overload, or imitates one, in a window of 5 s. Each case
 * prints its row of the table in {@code bench-jmh/RESULTS.md}, which uses {@code
 * -Doracle.seeds=200}.
 */
@QuickSystemTest
class MissedOverloadsTest {
  private static final int SEEDS = Integer.getInteger("oracle.seeds", 5);

  private static final double WINDOW_MS = 5000;

  private static final int RUNS = 5;

  /** The source of variation in addition to the Poisson arrivals. */
  enum Noise {
    NONE,
    GROUP_COMMIT,
    LATENCY,
    SLOWLY_CHANGING_LATENCY,
    SERVICE_TIME,
    NEWEST_FIRST,
    MONITOR;

    KnownServer at(Scenario load, double perSec, int seed) {
      SplittableRandom random = new SplittableRandom(seed);
      return switch (this) {
        case NONE -> queue(perSec, 5);
        case GROUP_COMMIT -> queue(perSec, 5).then(groupCommit(random.nextDouble(50, 260), seed));
        case LATENCY ->
            queue(perSec, 5).then((connection, nowMs) -> nowMs + random.nextDouble(500));
        case SLOWLY_CHANGING_LATENCY -> queue(perSec, 5).then(wave(random.nextDouble()));
        case SERVICE_TIME -> queue(atMs -> perSec / random.nextExponential());
        case NEWEST_FIRST -> ServiceOrder.NEWEST_FIRST.serving(load, seed, perSec);
        case MONITOR -> ServiceOrder.MONITOR.serving(load, seed, perSec);
      };
    }
  }

  /** A latency that rises from 0 to 500 ms and falls again, once in two windows. */
  private static KnownServer wave(double phase) {
    return (connection, nowMs) ->
        nowMs + 250 * (1 + Math.sin(2 * Math.PI * (phase + nowMs / (2 * WINDOW_MS))));
  }

  private static Scenario load(int requests) {
    return open(requests * 1000 / WINDOW_MS, Arrival.POISSON, WINDOW_MS);
  }

  /** The rate at which the requests of this run actually arrive. */
  private static double arrivalsPerSec(Scenario load, int run) {
    return new SimulatedLoad(load, fixed(1), run, LoadWatch.NONE).measure().okPerSec();
  }

  /** A run whose actual arrivals are this share of the capacity. */
  private static RunResult run(Scenario load, Noise noise, double utilization, int run) {
    KnownServer server = noise.at(load, arrivalsPerSec(load, run) / utilization, run);
    return new SimulatedLoad(load, server, run, LoadWatch.NONE).runWithCompactions();
  }

  /** Counts the tests that are called overloaded. Each seed gives the runs of one test. */
  private static long overloads(Scenario load, IntFunction<List<RunResult>> runs) {
    return IntStream.rangeClosed(1, SEEDS)
        .mapToObj(seed -> judgeRuns(load, runs.apply(seed)))
        .filter(test -> test.runs().stream().anyMatch(RunResult::fellBehind))
        .count();
  }

  private static void assertErrors(
      String conditions, long missed, int mostMissedPct, long falselyFound, int mostFalsePct) {
    System.out.printf(
        Locale.ROOT,
        "%s: of %d, %d overloads missed, %d served loads called overloaded%n",
        conditions,
        SEEDS,
        missed,
        falselyFound);
    assertThat(missed).isLessThanOrEqualTo((long) Math.ceil(SEEDS * mostMissedPct / 100.0));
    assertThat(falselyFound).isLessThanOrEqualTo((long) Math.ceil(SEEDS * mostFalsePct / 100.0));
  }

  @ParameterizedTest
  @CsvSource({
    "NONE, 100, 40, 10",
    "NONE, 500, 5, 5",
    "GROUP_COMMIT, 1000, 10, 5",
    "LATENCY, 1000, 15, 5",
    "SLOWLY_CHANGING_LATENCY, 1000, 35, 65",
    "SERVICE_TIME, 1000, 25, 5",
    "SERVICE_TIME, 5000, 15, 5",
    "NEWEST_FIRST, 1000, 10, 5",
    "MONITOR, 1000, 30, 5"
  })
  void errorsStayWithinTheKnownLimits(
      Noise noise, int requests, int mostMissedPct, int mostFalsePct) {
    Scenario load = load(requests);

    assertErrors(
        noise + ", " + requests + " requests",
        SEEDS - overloads(load, seed -> List.of(run(load, noise, 1.05, seed))),
        mostMissedPct,
        overloads(load, seed -> List.of(run(load, noise, 0.9, seed))),
        mostFalsePct);
  }

  /** Served windows can excuse another, so that a test's errors differ from those of a window. */
  @ParameterizedTest
  @CsvSource({"NONE, 100, 10, 5", "SERVICE_TIME, 1000, 5, 5"})
  void errorsOfATestStayWithinTheKnownLimits(
      Noise noise, int requests, int mostMissedPct, int mostFalsePct) {
    Scenario load = load(requests);

    assertErrors(
        noise + ", " + RUNS + " runs of " + requests + " requests",
        SEEDS - overloads(load, seed -> runs(load, noise, 1.05, seed)),
        mostMissedPct,
        overloads(load, seed -> runs(load, noise, 0.9, seed)),
        mostFalsePct);
  }

  private static List<RunResult> runs(Scenario load, Noise noise, double utilization, int seed) {
    return IntStream.range(RUNS * seed, RUNS * (seed + 1))
        .mapToObj(run -> run(load, noise, utilization, run))
        .toList();
  }

  /** The load is at half of the capacity, or above it. */
  @Test
  void aCompactionNearTheEndRarelyHidesOrImitatesAnOverload() {
    Scenario load = load(1000);

    assertErrors(
        "A compaction in the last 2 s",
        SEEDS - overloads(load, seed -> List.of(compacting(load, 1.05, seed))),
        20,
        overloads(load, seed -> List.of(compacting(load, 0.5, seed))),
        5);
  }

  /** A run in which a compaction leaves a tenth of the capacity for 2 s. */
  private static RunResult compacting(Scenario load, double utilization, int run) {
    double perSec = arrivalsPerSec(load, run) / utilization;
    double atMs = WINDOW_MS - new SplittableRandom(run).nextDouble(2000);
    return new SimulatedLoad(
            load, slowedQueue(perSec, perSec / 10, 2000, atMs), run, LoadWatch.NONE)
        .runWithCompactions(atMs);
  }

  @Test
  void aStallAmongManySlowCallsSometimesImitatesAnOverload() {
    Scenario load = load(1000);

    assertErrors(
        "Slow calls, and a stall in the last 2 s",
        SEEDS - overloads(load, seed -> List.of(stalling(load, 1.05, seed))),
        5,
        overloads(load, seed -> List.of(stalling(load, 0.9, seed))),
        30);
  }

  /** A run with a stall of 0.8 s, in which a tenth of the requests take 4 s. */
  private static RunResult stalling(Scenario load, double utilization, int run) {
    KnownServer server =
        queue(arrivalsPerSec(load, run) / utilization, 5)
            .stalled(WINDOW_MS - new SplittableRandom(run).nextDouble(2000), 800)
            .then(fixed(0).sometimes(0.1, fixed(4000), run));
    return new SimulatedLoad(load, server, run, LoadWatch.NONE).runWithCompactions();
  }
}
