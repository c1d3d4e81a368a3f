package org.etcdbench.report.summary;

import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.report.compare.Bottlenecks;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.util.Results;

/**
 * The rows on which the answer of a summary rests.
 *
 * @param timed those of them whose figures also depend on the generator's speed
 */
record AnswerRows(List<ScenarioResult> all, List<ScenarioResult> timed) {
  /** For an answer that any row can have changed. */
  static AnswerRows ofAll(List<BenchResult> results) {
    List<ScenarioResult> rows = Results.rows(results).toList();
    return new AnswerRows(rows, rows);
  }

  /** For a comparison of sizes, whose answer is its headline. */
  static AnswerRows ofHeadline(List<KeyFigure> figures) {
    return new AnswerRows(
        figures.stream().flatMap(AnswerRows::rows).toList(),
        // an estimate uses the members' CPU time
        figures.stream()
            .filter(one -> !one.source().modeled())
            .flatMap(AnswerRows::rows)
            .filter(row -> !isSetByQuota(row))
            .toList());
  }

  private static Stream<ScenarioResult> rows(KeyFigure figure) {
    return Stream.concat(
            Stream.ofNullable(figure.source().base()), Stream.of(figure.source().row()))
        .map(Comparison.Row::result);
  }

  /** Whether members got and used their whole quota, on a machine with CPU time to spare. */
  private static boolean isSetByQuota(ScenarioResult row) {
    return row.scenario().saturates()
        && Bottlenecks.byQuota(row)
        && Results.findings(row).noneMatch(one -> one.code() == Finding.Code.CLUSTERS_INTERFERED);
  }
}
