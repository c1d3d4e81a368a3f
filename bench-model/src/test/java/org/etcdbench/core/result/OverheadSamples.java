package org.etcdbench.core.result;

import java.util.List;
import org.HdrHistogram.Histogram;
import org.etcdbench.core.scenario.Outcome;

/** Runs with a known CPU time of the driver. */
public final class OverheadSamples {
  private static final long WINDOW_NS = 100_000_000_000L;

  private OverheadSamples() {}

  /** A run of 100 s, in which each request takes this long and costs the driver this much. */
  public static RunResult run(int requests, double latencyMs, double driverMs) {
    long ns = Math.round(latencyMs * 1e6);
    long driverNs = Math.round(requests * driverMs * 1e6);
    Histogram times = Latency.newHistogram();
    times.recordValueWithCount(ns, requests);
    Latency latency = Latency.of(times, requests * ns, ns, ns);
    GeneratorResult cost =
        new GeneratorResult(
            WINDOW_NS,
            driverNs,
            100.0 * driverNs / WINDOW_NS,
            requests,
            null,
            null,
            null,
            0L,
            driverNs,
            null);
    return new ResultSamples()
        .run(
            1,
            List.of(
                ResultParts.iteration(
                        WINDOW_NS, List.of(new OutcomeResult(Outcome.OK, latency, latency, null)))
                    .with(IterationResult::generator, cost)
                    .build()));
  }
}
