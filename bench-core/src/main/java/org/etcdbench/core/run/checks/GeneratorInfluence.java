package org.etcdbench.core.run.checks;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.OutcomeResult;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.verdict.DelayEffect;
import org.etcdbench.core.verdict.GeneratorChecks;
import org.etcdbench.core.verdict.OverheadChecks;

/** How much the load generator, rather than the cluster, contributed to a run's latencies. */
public final class GeneratorInfluence {
  private GeneratorInfluence() {}

  /**
   * Why the generator was at its own limit; empty if it was not. It then reads responses late too,
   * so even service times are not the cluster's alone. That includes a driver whose own work
   * dominates the latencies.
   */
  public static Optional<String> saturation(ScenarioResult test) {
    return GeneratorChecks.cpu(test)
        .or(
            () ->
                OverheadChecks.of(test)
                    .filter(finding -> finding.code() == Finding.Code.GENERATOR_DOMINATES))
        .map(Finding::message);
  }

  /**
   * Whether the generator's delays raised a figure so much that a report withholds it.
   *
   * @param row the test, or one of its parts
   */
  public static boolean distorts(Slo.Figure figure, ScenarioResult row, ScenarioResult test) {
    return GeneratorChecks.distorted(row, test).contains(figure);
  }

  /**
   * Of the requests that failed or took longer than the limit, the share that would have done so
   * without the generator's start delay and the driver's own work. A wait for a free slot is the
   * cluster's doing and counts.
   *
   * @param driverWork the part of each request's service time that the driver may have caused
   */
  public static double shareLateAnyway(
      List<IterationResult> iterations, Duration limit, Duration driverWork) {
    long serviceLimitNs = limit.plus(driverWork).toNanos();
    long late = 0;
    long lateAnyway = 0;
    for (IterationResult iteration : iterations) {
      boolean queued = iteration.schedule().filter(GeneratorChecks::waited).isPresent();
      for (OutcomeResult outcome : iteration.outcomes()) {
        boolean ok = outcome.outcome() == Outcome.OK;
        long count = ok ? outcome.response().countAbove(limit.toNanos()) : outcome.count();
        late += count;
        lateAnyway += ok && !queued ? outcome.service().countAbove(serviceLimitNs) : count;
      }
    }
    return late == 0 ? 1 : (double) lateAnyway / late;
  }

  /** Whether the generator's delays raised a run's mean latency materially. */
  public static boolean raisesMean(Scenario test, RunResult run) {
    return effects(test, run).stream().anyMatch(effect -> effect.distorts(Slo.Figure.MEAN));
  }

  /** Those of the percentiles that its delays raised materially, however few requests they have. */
  public static List<Double> raisedPercentiles(
      Scenario test, RunResult run, List<Double> percentiles) {
    List<DelayEffect> effects = effects(test, run);
    return percentiles.stream()
        .filter(
            percentile ->
                effects.stream()
                    .anyMatch(effect -> effect.requests() > 0 && effect.raises(percentile)))
        .toList();
  }

  private static List<DelayEffect> effects(Scenario test, RunResult run) {
    return GeneratorChecks.effects(ScenarioResult.unjudged(test, List.of(run)));
  }
}
