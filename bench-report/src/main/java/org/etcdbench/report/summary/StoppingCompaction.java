package org.etcdbench.report.summary;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.CompletedRuns;

/**
 * Another program's compaction during the run that was stopped. A later start can avoid it.
 *
 * @param interval the approximate time since the compaction before; empty if no run met that one
 */
record StoppingCompaction(Optional<Duration> interval) {
  /** One compaction can span two runs. If more in a row compacted, no run fits between two. */
  private static final int MAX_RUNS_OF_ONE = 2;

  /** Empty if the stopped run met no compaction, or none that it could have avoided. */
  static Optional<StoppingCompaction> in(BenchResult result) {
    Optional<RunResult> stopped = CompletedRuns.stoppedRun(result).filter(CompletedRuns::compacted);
    if (stopped.isEmpty() || result.scenarios().stream().anyMatch(StoppingCompaction::compacts)) {
      return Optional.empty();
    }
    List<RunResult> latestFirst =
        result.scenarios().stream()
            .filter(row -> !row.scenario().partOfAnother())
            .flatMap(row -> row.runs().stream())
            .sorted(Comparator.comparing(RunResult::startedAt).reversed())
            .toList();
    if (latestFirst.stream().takeWhile(CompletedRuns::compacted).count() > MAX_RUNS_OF_ONE) {
      return Optional.empty();
    }
    return Optional.of(
        new StoppingCompaction(
            latestFirst.stream()
                .dropWhile(CompletedRuns::compacted)
                .filter(CompletedRuns::compacted)
                .findFirst()
                .map(earlier -> Duration.between(earlier.startedAt(), stopped.get().startedAt()))));
  }

  private static boolean compacts(ScenarioResult test) {
    return test.scenario().compaction() != null || test.scenario().apiServers().isPresent();
  }

  /** How to measure between two compactions. */
  String advice() {
    return "Start again just after a compaction"
        + interval
            .map(
                time ->
                    ", and end within about "
                        + Units.period(time)
                        + ", before the next: lower -p measurement.time or --runs.")
            .orElse("; Kubernetes compacts every 5 min.");
  }
}
