package org.etcdbench.core.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import org.HdrHistogram.Histogram;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.GeneratorPauses;
import org.etcdbench.core.result.GeneratorPauses.Hiccups;
import org.etcdbench.core.result.GeneratorResult;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.OutcomeResult;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.ScheduleResult;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Load;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.verdict.Judge;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Simulates the validity checks on 1.5 s windows. A healthy generator and cluster with ordinary
 * stalls must rarely be flagged, while large faults must still be detected.
 */
@SystemTest
class ShortWindowsTest {
  private static final double MS = 1e6;
  private static final double WINDOW_NS = 1_500 * MS;
  private static final int TIMES = 200;

  private final Random random = new Random(7);

  private double exponential(double mean) {
    return -Math.log(1 - random.nextDouble()) * mean;
  }

  /** Simulates machine-wide stalls, averaging one per second and 30 ms each. */
  private final class Stalls {
    private final List<Double> from = new ArrayList<>();
    private final List<Double> lengths = new ArrayList<>();

    Stalls(double untilNs) {
      double at = exponential(1_000 * MS);
      while (at < untilNs) {
        from.add(at);
        lengths.add(exponential(30 * MS));
        at += exponential(1_000 * MS);
      }
    }

    /** Converts running time to elapsed time, including stalls. */
    double after(double workedNs) {
      double at = workedNs;
      for (int i = 0; i < from.size() && from.get(i) < workedNs; i++) {
        at += lengths.get(i);
      }
      return at;
    }

    /** Converts elapsed time to running time, excluding stalls. */
    double workedAt(double atNs) {
      double stalled = 0;
      for (int i = 0; i < from.size(); i++) {
        double began = from.get(i) + stalled;
        if (atNs <= began) {
          break;
        }
        stalled += Math.min(lengths.get(i), atNs - began);
      }
      return atNs - stalled;
    }
  }

  private record Request(double sentNs, double doneNs) {
    double lengthNs() {
      return doneNs - sentNs;
    }
  }

  private static Latency latency(List<Request> requests) {
    Histogram histogram = Latency.newHistogram();
    double sum = 0;
    double least = Double.MAX_VALUE;
    double most = 0;
    for (Request request : requests) {
      histogram.recordValue((long) request.lengthNs());
      sum += request.lengthNs();
      least = Math.min(least, request.lengthNs());
      most = Math.max(most, request.lengthNs());
    }
    return Latency.of(histogram, (long) sum, (long) least, (long) most);
  }

  private static ScenarioResult row(
      Load load, double windowNs, List<Request> requests, GeneratorResult generator) {
    Latency latency = latency(requests);
    IterationResult iteration =
        ResultParts.iteration(
                (long) windowNs, List.of(new OutcomeResult(Outcome.OK, latency, latency, null)))
            .with(IterationResult::generator, generator)
            .build();
    return row(load, List.of(iteration), null);
  }

  private static ScenarioResult row(
      Load load, List<IterationResult> iterations, GeneratorPauses pauses) {
    Scenario put =
        Scenarios.put(3, 1, new IterationLength.Time(Duration.ofNanos((long) WINDOW_NS)));
    Scenario scenario =
        ScenarioBuilder.copyOf(put)
            .members(3)
            .driver(DriverKind.LEAN)
            .load(load)
            .timeout(Duration.ofSeconds(1))
            .build();
    RunResult run =
        ResultParts.run(iterations)
            .with(
                RunResult::observed,
                ResultParts.observations(List.of())
                    .with(Observations::pauses, pauses)
                    .with(Observations::membersHere, List.of())
                    .build())
            .build();
    return ResultParts.row(scenario, List.of(run), new Verdict(List.of()));
  }

  /** Simulates a closed load. */
  private ScenarioResult closed(int clients, double lostShare) {
    Stalls stalls = new Stalls(2 * WINDOW_NS);
    List<Request> all = new ArrayList<>();
    for (int client = 0; client < clients; client++) {
      double worked = 0;
      double at = 0;
      while (at < 2 * WINDOW_NS) {
        worked += 2 * MS + exponential(8 * MS);
        double done = stalls.after(worked);
        all.add(new Request(at, done));
        at = done;
      }
    }
    all.sort((a, b) -> Double.compare(a.doneNs(), b.doneNs()));
    double opened = all.get(clients - 1).doneNs();
    List<Request> counted = new ArrayList<>();
    double closed = opened;
    for (int i = clients; closed - opened < WINDOW_NS; i++) {
      closed = all.get(i).doneNs();
      if (random.nextDouble() >= lostShare) {
        counted.add(all.get(i));
      }
    }
    return row(new ClosedLoad(clients, clients), closed - opened, counted, null);
  }

  /** Counts the sorted times that are not after {@code now}. */
  private static int until(double now, double[] moments) {
    int place = Arrays.binarySearch(moments, now);
    return place < 0 ? -place - 1 : place + 1;
  }

  /** Simulates an open load at a fixed rate. */
  private ScenarioResult open(double perSec, double lostShare) {
    Stalls stalls = new Stalls(2 * WINDOW_NS);
    double everyNs = 1e9 / perSec;
    List<Request> requests = new ArrayList<>();
    for (double at = random.nextDouble() * everyNs; at < WINDOW_NS; at += everyNs) {
      requests.add(new Request(at, stalls.after(stalls.workedAt(at) + exponential(MS))));
    }
    double[] sent = requests.stream().mapToDouble(Request::sentNs).sorted().toArray();
    double[] done = requests.stream().mapToDouble(Request::doneNs).sorted().toArray();
    InFlightSampler looks = new InFlightSampler(0, Duration.ofMillis(5));
    while (looks.nextNs() < WINDOW_NS) {
      long now = looks.nextNs();
      looks.sample(now, (double) (until((double) now, sent) - until((double) now, done)));
    }
    long late = requests.stream().filter(request -> request.doneNs() > WINDOW_NS).count();
    ScheduleResult schedule =
        ResultParts.schedule(requests.size(), requests.size(), late, late, 0, 0);
    GeneratorResult generator =
        ResultParts.generator(
            (long) WINDOW_NS, 0, 0, requests.size(), looks.result().orElse(null), schedule);
    List<Request> recorded =
        requests.stream().filter(request -> random.nextDouble() >= lostShare).toList();
    return row(
        new OpenLoad(1, new Rate.Constant(perSec), Arrival.CONSTANT, 1000),
        WINDOW_NS,
        recorded,
        generator);
  }

  /** Simulates a generator that spends this fraction of its time in 3 ms pauses. */
  private ScenarioResult pausing(double share) {
    double pauseNs = 3 * MS;
    List<Double> pauses = new ArrayList<>();
    for (double at = exponential(pauseNs / share); at < WINDOW_NS; ) {
      pauses.add(at);
      at += pauseNs + exponential(pauseNs / share);
    }
    long late = 0;
    long looks = 0;
    for (double due = 10 * MS; due < WINDOW_NS; due += 10 * MS) {
      double at = due;
      looks++;
      late += pauses.stream().anyMatch(from -> from <= at && at + MS <= from + pauseNs) ? 1 : 0;
    }
    GeneratorPauses seen =
        new GeneratorPauses(
            (long) WINDOW_NS,
            List.of(),
            new Hiccups(looks, late == 0 ? 0 : (long) pauseNs, 0, 0, late, 0, 0));
    IterationResult iteration =
        new ResultSamples()
            .iteration(ResultSamples.put(3), IterationResult.Kind.MEASUREMENT, 1, 1, 0);
    return row(new ClosedLoad(1, 1), List.of(iteration), seen);
  }

  /** The share of simulated rows that get this finding. */
  private static double share(Code code, Supplier<ScenarioResult> rows) {
    Judge judge = new Judge(0, false);
    int found = 0;
    for (int i = 0; i < TIMES; i++) {
      ScenarioResult row = rows.get();
      List<Finding> findings = judge.judge(row.scenario(), row.runs()).verdict().findings();
      found += findings.stream().anyMatch(finding -> finding.code() == code) ? 1 : 0;
    }
    return (double) found / TIMES;
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 10, 100})
  void clientsObeyLittlesLawThoughAStallLiesAtAnEdge(int clients) {
    assertThat(share(Code.LITTLES_LAW, () -> closed(clients, 0))).isLessThan(0.01);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 10, 100})
  void lostRequestsBreakLittlesLaw(int clients) {
    assertThat(share(Code.LITTLES_LAW, () -> closed(clients, 0.3))).isGreaterThan(0.95);
  }

  @ParameterizedTest
  @ValueSource(doubles = {10, 50, 200, 1000, 5000})
  void inFlightCheckToleratesAnUnsampledStall(double perSec) {
    assertThat(share(Code.LITTLES_LAW, () -> open(perSec, 0))).isLessThan(0.01);
  }

  @Test
  void requestsThatWereSeenAndNotRecordedAreMissed() {
    assertThat(share(Code.LITTLES_LAW, () -> open(5000, 0.8))).isGreaterThan(0.9);
  }

  @ParameterizedTest
  @ValueSource(doubles = {10, 50, 200, 1000, 5000})
  void anOlderResultWithAStallAtTheEndIsNotOverloaded(double perSec) {
    assertThat(share(Code.OVERLOADED, () -> open(perSec, 0))).isLessThan(0.03);
  }

  @Test
  void aGeneratorIsNotBlamedForTwoLateSamples() {
    assertThat(share(Code.GENERATOR_LIMITED, () -> pausing(0.005))).isLessThan(0.01);
    assertThat(share(Code.GENERATOR_LIMITED, () -> pausing(0.3))).isGreaterThan(0.9);
  }
}
