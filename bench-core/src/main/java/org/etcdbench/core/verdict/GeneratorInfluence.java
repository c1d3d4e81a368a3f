package org.etcdbench.core.verdict;

import java.time.Duration;
import java.util.Optional;
import java.util.stream.DoubleStream;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.OutcomeResult;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.scenario.Outcome;

/** How much the load generator, rather than the cluster, contributed to a run's latencies. */
public final class GeneratorInfluence {
  /** Latencies differ by more than this between two starts of the same cluster. */
  private static final double NEGLIGIBLE_FACTOR = 1.1;

  private static final double[] REPORTED_PERCENTILES = {50, 90, 99, 99.9};

  private GeneratorInfluence() {}

  /** Whether start delay raises no reported latency, up to this percentile, by more than 10%. */
  static boolean negligible(IterationResult iteration, double highestPercentile) {
    return iteration.outcomes().stream()
        .filter(outcome -> outcome.outcome() == Outcome.OK)
        .allMatch(
            ok ->
                ok.response().meanNs() <= NEGLIGIBLE_FACTOR * ok.service().meanNs()
                    && DoubleStream.of(REPORTED_PERCENTILES)
                        .filter(percentile -> percentile <= highestPercentile)
                        .allMatch(
                            percentile ->
                                ok.response().percentileNs(percentile)
                                    <= NEGLIGIBLE_FACTOR * ok.service().percentileNs(percentile)));
  }

  /**
   * Why the generator was at its own limit; empty if it was not. It then reads responses late too,
   * so even service times are not the cluster's alone.
   */
  public static Optional<String> saturation(RunResult run) {
    return run.measured().stream()
        .flatMap(iteration -> GeneratorChecks.cpu(iteration).stream())
        .map(Finding::message)
        .findFirst();
  }

  /**
   * Of the requests that failed or took longer than the limit, the share that would have done so
   * without the generator's start delay. A wait for a free slot is the cluster's doing and counts.
   */
  public static double shareLateAnyway(RunResult run, Duration limit) {
    long late = 0;
    long lateAnyway = 0;
    for (IterationResult iteration : run.measured()) {
      boolean queued = iteration.schedule().filter(GeneratorChecks::waited).isPresent();
      for (OutcomeResult outcome : iteration.outcomes()) {
        boolean ok = outcome.outcome() == Outcome.OK;
        long count = ok ? outcome.response().countAbove(limit.toNanos()) : outcome.count();
        late += count;
        lateAnyway += ok && !queued ? outcome.service().countAbove(limit.toNanos()) : count;
      }
    }
    return late == 0 ? 1 : (double) lateAnyway / late;
  }
}
