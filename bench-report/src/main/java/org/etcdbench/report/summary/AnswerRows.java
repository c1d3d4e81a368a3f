package org.etcdbench.report.summary;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.report.compare.Bottlenecks;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.util.Groups;
import org.etcdbench.report.util.Results;

/**
 * The rows on which the answer of a summary rests.
 *
 * @param timed those of them whose figures also depend on the generator's speed
 */
record AnswerRows(Predicate<ScenarioResult> all, Predicate<ScenarioResult> timed) {
  /** For an answer that any row can have changed. */
  static final AnswerRows ALL = new AnswerRows(row -> true, row -> true);

  /** For a comparison of sizes, whose answer is its headline. */
  static AnswerRows ofHeadline(List<KeyFigure> figures) {
    return new AnswerRows(
        among(figures.stream()),
        // an estimate uses the members' CPU time
        among(figures.stream().filter(one -> !one.source().modeled()))
            .and(row -> !isSetByQuota(row)));
  }

  private static Predicate<ScenarioResult> among(Stream<KeyFigure> figures) {
    // a hash of the whole row would cover all its runs
    Map<Scenario, List<ScenarioResult>> rows =
        Groups.by(figures.flatMap(AnswerRows::rows).toList(), ScenarioResult::scenario);
    return row -> rows.getOrDefault(row.scenario(), List.of()).contains(row);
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
