package org.etcdbench.core.verdict;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.etcdbench.core.result.GeneratorPauses;
import org.etcdbench.core.result.GeneratorPauses.Hiccups;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.derived.LatencySums;
import org.etcdbench.core.scenario.OpenLoad;

/**
 * Estimates what the generator's pauses did to requests whose delay was not recorded.
 *
 * <p>Let G(x) be the share of moments at which the generator stayed paused for at least x more.
 * Under an open load, that share of requests is delayed by more than x. Under a closed load with a
 * mean latency of S, a pause holds only one request per client, so the share is G(x) - G(x + S).
 */
final class PauseEffect implements DelayEffect {
  /** With one sample per 10 ms, a shorter run has too few samples. */
  private static final long SHORTEST_RUN_NS = 1_000_000_000;

  /** Fewer late samples can be chance. */
  private static final long MIN_LATE_SAMPLES = 5;

  /** G is known at only six points, so the share of delayed requests can be off by this factor. */
  private static final double UNCERTAINTY_FACTOR = 2;

  private static final long NS_PER_MS = 1_000_000;
  private static final int INTEGRATION_STEPS = 200;

  /** For each run, the number of samples that were late by at least each delay. */
  private final List<NavigableMap<Long, Double>> lateSamples;

  private final long samples;
  private final long floorNs;
  private final Latency latency;

  /** The part of a pause during which more requests are caught by it. */
  private final double exposureNs;

  /** Pauses shorter than {@code floorNs} are ignored. */
  PauseEffect(ScenarioResult row, long floorNs) {
    List<Hiccups> runs =
        row.runs().stream()
            .flatMap(run -> pauses(run).stream())
            .map(GeneratorPauses::hiccups)
            .toList();
    this.lateSamples = runs.stream().map(PauseEffect::points).toList();
    this.samples = runs.stream().mapToLong(Hiccups::looks).sum();
    long longestNs = runs.stream().mapToLong(Hiccups::maxNs).max().orElse(0);
    this.floorNs = floorNs;
    this.latency = row.ok();
    this.exposureNs =
        row.scenario().load() instanceof OpenLoad
            ? longestNs
            : Math.min((double) longestNs, latency.meanNs());
  }

  /** Empty if the run was too short or was not observed. */
  static Optional<GeneratorPauses> pauses(RunResult run) {
    return run.observations()
        .flatMap(Observations::generatorPauses)
        .filter(pauses -> pauses.elapsedNs() >= SHORTEST_RUN_NS);
  }

  private static NavigableMap<Long, Double> points(Hiccups hiccups) {
    NavigableMap<Long, Double> points = new TreeMap<>();
    points.put(hiccups.p999Ns(), 0.001 * hiccups.looks());
    points.put(hiccups.p99Ns(), 0.01 * hiccups.looks());
    points.put(0L, (double) hiccups.looks());
    points.put(NS_PER_MS, (double) hiccups.over1Ms());
    points.put(10 * NS_PER_MS, (double) hiccups.over10Ms());
    points.put(100 * NS_PER_MS, (double) hiccups.over100Ms());
    points.put(hiccups.maxNs() + 1, 0.0);
    return points;
  }

  private double lateSamples(double delayNs) {
    long ns = Math.max(floorNs, Math.round(delayNs));
    return lateSamples.stream().mapToDouble(run -> interpolate(run, ns)).sum();
  }

  /** G is convex, so linear interpolation gives an upper bound. */
  private static double interpolate(NavigableMap<Long, Double> points, long ns) {
    Map.Entry<Long, Double> from = points.floorEntry(ns);
    Map.Entry<Long, Double> to = points.higherEntry(ns);
    if (from == null || to == null) {
      return 0;
    }
    double share = (double) (ns - from.getKey()) / (to.getKey() - from.getKey());
    return from.getValue() + share * (to.getValue() - from.getValue());
  }

  private boolean hasEvidence() {
    return latency.count() > 0 && lateSamples((double) floorNs) >= MIN_LATE_SAMPLES;
  }

  /** A closed load loses up to the same share of its throughput. */
  @Override
  public double shareOfMean() {
    if (!hasEvidence()) {
      return 0;
    }
    double stepNs = exposureNs / INTEGRATION_STEPS;
    double delayNs =
        IntStream.range(0, INTEGRATION_STEPS)
            .mapToDouble(step -> lateSamples((step + 0.5) * stepNs) / samples * stepNs)
            .sum();
    return Math.min(1, delayNs / latency.meanNs());
  }

  /**
   * Whether the percentile would be materially lower without the requests that pauses pushed above
   * that lower value.
   */
  @Override
  public boolean raises(double percentile) {
    if (!hasEvidence()) {
      return false;
    }
    double measuredNs = latency.percentileNs(percentile);
    double lowerNs =
        measuredNs - Math.max((double) floorNs, GeneratorChecks.MATERIAL_SHARE * measuredNs);
    double below = LatencySums.of(latency, ns -> ns <= lowerNs ? 1 : 0);
    double pushedAbove =
        LatencySums.of(
            latency,
            ns -> ns <= lowerNs ? shareDelayed(Math.max((double) floorNs, lowerNs - ns)) : 0);
    return below + UNCERTAINTY_FACTOR * pushedAbove > percentile / 100 * latency.count()
        || explainsTail(percentile, measuredNs - lowerNs);
  }

  /**
   * The burst after a pause delays requests further, so it suffices that pauses reach half of the
   * distance from the median to the percentile.
   */
  private boolean explainsTail(double percentile, double materialNs) {
    double halfNs = (latency.percentileNs(percentile) - latency.percentileNs(50)) / 2;
    return halfNs > materialNs && shareDelayed(halfNs) > 1 - percentile / 100;
  }

  private double shareDelayed(double delayNs) {
    return Math.max(0, lateSamples(delayNs) - lateSamples(delayNs + exposureNs)) / samples;
  }

  @Override
  public long requests() {
    return latency.count();
  }
}
