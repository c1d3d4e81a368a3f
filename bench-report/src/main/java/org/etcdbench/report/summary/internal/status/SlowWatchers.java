package org.etcdbench.report.summary.internal.status;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.report.internal.Results;
import org.etcdbench.report.metric.Measured;

/** Finds watchers that did not receive events at the rate of the writes. */
public final class SlowWatchers {
  private SlowWatchers() {}

  public static boolean in(ScenarioResult row) {
    return row.scenario().operation() == Operation.WATCH
        && row.runs().stream().anyMatch(RunResult::fellBehind)
        && Results.has(row.verdict().findings(), Finding.Code.OVERLOADED);
  }

  /** Describes the slowest watcher at the lowest rate that was too high. */
  public static Optional<String> sentence(List<BenchResult> results) {
    return Results.rows(results)
        .filter(SlowWatchers::in)
        .map(Measured::of)
        .min(
            Comparator.comparingDouble(Measured::offeredPerSec)
                .thenComparingDouble(Measured::okPerSec))
        .map(
            events ->
                "The watchers fell behind, and received "
                    + Units.number(events.okPerSec())
                    + " of "
                    + Units.number(events.offeredPerSec())
                    + " events/s.");
  }
}
