package org.etcdbench.core.verdict;

import java.util.List;
import java.util.Optional;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.Units;

/**
 * The effect of the longest pause of each run. One pause can decide a percentile of a short run,
 * but gives {@link PauseEffect} too few samples.
 *
 * <p>Under a closed load, a pause holds one request of each client. Under an open load, a pause of
 * P delays rate × (P - x) ÷ (1 - u) requests by more than x, where u is the utilization of the
 * slots that must work off the backlog. At least the rate × P requests that were due count, because
 * they arrive as a burst, which members serve more slowly.
 */
final class LongestPauseEffect implements DelayEffect {
  /** Beyond this, the slots would have a queue without any pause. */
  private static final double MAX_UTILIZATION = 0.9;

  private final Scenario scenario;
  private final Latency latency;
  private final List<Pause> pauses;

  private record Pause(RunResult run, double lengthNs) {}

  /**
   * Creates an estimate.
   *
   * @param floorNs shorter pauses count only if they were garbage collections
   */
  LongestPauseEffect(ScenarioResult row, long floorNs) {
    this.scenario = row.scenario();
    this.latency = row.ok();
    this.pauses =
        row.measuredRuns().stream()
            .flatMap(run -> longest(run, floorNs).stream())
            .filter(pause -> pause.lengthNs() >= PauseChecks.NOTABLE_NS)
            .toList();
  }

  /** Empty if the pause fell outside the windows, which shows in that no request was as slow. */
  private static Optional<Pause> longest(RunResult run, long floorNs) {
    return run.observations()
        .flatMap(Observations::generatorPauses)
        .map(seen -> seen.longestNs() >= floorNs ? seen.longestNs() : seen.longestGcNs())
        .filter(ns -> run.ok().maxNs() >= ns - PauseChecks.NOTABLE_NS)
        .map(ns -> new Pause(run, (double) ns));
  }

  /** A closed load's mean changes with its throughput, which {@link PauseChecks} judges. */
  @Override
  public double shareOfMean() {
    if (!(scenario.load() instanceof OpenLoad)) {
      return 0;
    }
    double addedNs =
        pauses.stream().mapToDouble(pause -> delayed(pause, 0) * pause.lengthNs() / 2).sum();
    return Math.min(1, addedNs / Math.max(1, latency.sumNs()));
  }

  /** Whether the pauses alone reach half of the percentile. */
  @Override
  public boolean raises(double percentile) {
    double halfNs = latency.percentileNs(percentile) / 2;
    double delayed = pauses.stream().mapToDouble(pause -> delayed(pause, halfNs)).sum();
    return 2 * halfNs > PauseChecks.NOTABLE_NS
        && Units.PERCENT * delayed >= (Units.PERCENT - percentile) * latency.count();
  }

  /** The number of requests that the pause delayed by more than {@code byNs}. */
  private double delayed(Pause pause, double byNs) {
    if (pause.lengthNs() <= byNs) {
      return 0;
    }
    if (!(scenario.load() instanceof OpenLoad open)) {
      return scenario.clients().orElseThrow();
    }
    List<IterationResult> windows = pause.run().measured();
    double windowsNs = Math.max(1, windows.stream().mapToLong(IterationResult::windowNs).sum());
    double serviceNs =
        windows.stream()
            .flatMap(window -> window.outcomes().stream())
            .mapToDouble(outcome -> outcome.service().sumNs())
            .sum();
    double utilization = Math.min(MAX_UTILIZATION, serviceNs / windowsNs / open.maxInFlight());
    double backlogNs = (pause.lengthNs() - byNs) / (1 - utilization);
    return pause.run().ok().count() / windowsNs * Math.max(pause.lengthNs(), backlogNs);
  }

  @Override
  public long requests() {
    return latency.count();
  }
}
