package org.etcdbench.report.summary;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ReplacedRun;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.summary.Objective.Outcome;
import org.etcdbench.report.summary.Objective.Verdict;

/**
 * Keeps what happened to the benchmark itself from deciding a target: a pause of the load generator
 * causes no miss, and resuming undoes none.
 *
 * @param figures checks the figures of some rows as they are
 */
record TargetEvidence(
    Slo slo, List<BenchResult> results, Function<List<Comparison.Row>, Outcome> figures) {

  Outcome of(List<Comparison.Row> rows) {
    Outcome outcome = withoutPauses(rows);
    for (Comparison.Row row : rows) {
      for (Comparison.Row earlier : withEachDroppedRun(row)) {
        Outcome then = figures.apply(List.of(earlier));
        if (rank(then) > rank(outcome)) {
          outcome = with(then, then.verdict(), ", with a run from before resuming", outcome);
        }
      }
    }
    return outcome;
  }

  private Outcome withoutPauses(List<Comparison.Row> rows) {
    List<Comparison.Row> paused = new ArrayList<>();
    List<Comparison.Row> others = new ArrayList<>();
    rows.forEach(row -> (missesOnlyByPause(row, testOf(row)) ? paused : others).add(row));
    Outcome outcome = figures.apply(others);
    return paused.isEmpty() || outcome.verdict() == Verdict.MISSED
        ? outcome
        : with(figures.apply(paused), Verdict.UNKNOWN, ", the load generator paused", outcome);
  }

  private boolean missesOnlyByPause(Comparison.Row row, ScenarioResult test) {
    return new WithoutPauses(row.result(), test).couldMeet(slo)
        && figures.apply(List.of(row)).verdict() == Verdict.MISSED;
  }

  /** The row as it would be if a whole run had not been dropped. */
  private List<Comparison.Row> withEachDroppedRun(Comparison.Row row) {
    List<Comparison.Row> rows = new ArrayList<>();
    for (RunResult run : wholeDroppedRuns(row.result()).toList()) {
      Comparison.Row earlier = row.with(restoring(run.startedAt(), row.result()));
      if (!missesOnlyByPause(earlier, restoring(run.startedAt(), testOf(row)))) {
        rows.add(earlier);
      }
    }
    return rows;
  }

  private static Stream<RunResult> wholeDroppedRuns(ScenarioResult row) {
    return row.runs().stream()
        .flatMap(run -> run.replacedRuns().stream())
        .filter(dropped -> dropped.evidence().filter(ReplacedRun.Kept::whole).isPresent())
        .map(ReplacedRun::run);
  }

  /** The parts of a test have their own runs, with the same start. */
  private static ScenarioResult restoring(Instant startedAt, ScenarioResult row) {
    List<RunResult> restored =
        wholeDroppedRuns(row).filter(run -> run.startedAt().equals(startedAt)).toList();
    Stream<RunResult> others =
        row.runs().stream()
            .filter(run -> restored.stream().noneMatch(one -> one.run() == run.run()));
    return ScenarioResult.judged(
        row.scenario(),
        Stream.concat(others, restored.stream())
            .sorted(Comparator.comparingInt(RunResult::run))
            .toList(),
        row.verdict());
  }

  private ScenarioResult testOf(Comparison.Row row) {
    // an imported row has no observations
    return row.result().importedRow().isPresent()
        ? row.result()
        : PausedRun.testOf(results.get(row.source()), row.result());
  }

  private static int rank(Outcome outcome) {
    return switch (outcome.verdict()) {
      case MET -> 0;
      case UNKNOWN -> 1;
      case MISSED -> 2;
    };
  }

  /** The figure of one outcome with a verdict and a remark, and the skipped tests of another. */
  private static Outcome with(Outcome figure, Verdict verdict, String remark, Outcome skipping) {
    return new Outcome(
        figure.value(),
        verdict,
        figure.worst(),
        figure.test().isEmpty() ? "" : figure.test() + remark,
        skipping.skipped(),
        skipping.skippedTests());
  }
}
