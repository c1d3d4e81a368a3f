package org.etcdbench.report.trend;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.etcdbench.core.result.BenchResult.Status;
import org.etcdbench.core.result.Environment;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.LatencySummary;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.ResultSummary;
import org.etcdbench.core.result.ScenarioSummary;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.report.summary.CapacitySamples;
import org.etcdbench.testing.RecordBuilder;

/** Builds deterministic synthetic results, one per night from 1 January 2026. */
public final class Nights {
  private static final Instant FIRST = Instant.parse("2026-01-01T02:00:00Z");

  private final Random random = new Random(7);
  private final double noise;
  private final List<ResultSummary> results = new ArrayList<>();
  private Environment environment = ResultSamples.environment("3.5.16");

  /** Creates a builder whose scores have log-normal noise with this standard deviation. */
  public Nights(double noise) {
    this.noise = noise;
  }

  /** Sets the environment of the nights that are added next. */
  public Nights environment(Environment where) {
    environment = where;
    return this;
  }

  /** Adds nights that each have one valid row with this mean latency. */
  public Nights add(int nights, Scenario scenario, double meanMs) {
    for (int i = 0; i < nights; i++) {
      add(row(scenario, meanMs * Math.exp(noise * random.nextGaussian())));
    }
    return this;
  }

  /** Adds a night of these rows. */
  public Nights add(ScenarioSummary... rows) {
    Instant startedAt = FIRST.plus(Duration.ofDays(results.size()));
    String id = startedAt.toString().replaceAll("[-:]", "") + "-quick";
    results.add(
        new ResultSummary(
            id,
            Status.COMPLETE,
            startedAt,
            startedAt.plusSeconds(60),
            ResultParts.profile("quick", "", List.of()),
            environment,
            List.of(),
            List.of(rows),
            null,
            null,
            null));
    return this;
  }

  /** Adds nightly capacity searches that find {@code perSec}, plus noise. */
  public Nights addCapacities(int nights, double perSec) {
    for (int i = 0; i < nights; i++) {
      double holds = perSec * Math.exp(noise * random.nextGaussian());
      ScenarioSummary tried = row(CapacitySamples.at(3, holds), 5);
      add(tried);
      ResultSummary night = results.remove(results.size() - 1);
      results.add(
          RecordBuilder.copyOf(night)
              .with(
                  ResultSummary::capacities,
                  List.of(CapacitySamples.search(3, holds, 1.05 * holds, 600)))
              .build());
    }
    return this;
  }

  /** A row of 10,000 requests, whose verdict follows from the findings. */
  public static ScenarioSummary row(Scenario scenario, double meanMs, Finding... findings) {
    long ns = (long) (meanMs * 1e6);
    long count = 10_000;
    LatencySummary latency =
        new LatencySummary(count, count * ns, 20 * ns, ns, 2 * ns, 4 * ns, 8 * ns);
    return new ScenarioSummary(
        scenario,
        scenario.clients().orElse(1) * 1e3 / meanMs,
        count,
        0,
        latency,
        latency,
        null,
        new Verdict(List.of(findings)),
        null);
  }

  public List<ResultSummary> results() {
    return List.copyOf(results);
  }
}
