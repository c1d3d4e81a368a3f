package org.etcdbench.report.summary;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.metric.Measured;

/** Finds watchers that did not receive events at the rate of the writes. */
final class SlowWatchers {
  private SlowWatchers() {}

  /** The rows of a test's events that fell behind, although its writes did not. */
  static Stream<ScenarioResult> of(ScenarioResult test, Stream<ScenarioResult> rows) {
    if (test.scenario().watched().isEmpty() || fellBehind(test)) {
      return Stream.empty();
    }
    List<Scenario> parts = test.scenario().parts();
    return rows.filter(row -> fellBehind(row) && parts.contains(row.scenario()));
  }

  private static boolean fellBehind(ScenarioResult row) {
    return row.runs().stream().anyMatch(RunResult::fellBehind);
  }

  /** Describes the slowest watcher at the lowest rate that was too high. */
  static Optional<String> sentence(List<BenchResult> results) {
    return results.stream()
        .map(BenchResult::scenarios)
        .flatMap(
            rows ->
                rows.stream()
                    .filter(row -> !row.scenario().partOfAnother())
                    .flatMap(test -> of(test, rows.stream())))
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
