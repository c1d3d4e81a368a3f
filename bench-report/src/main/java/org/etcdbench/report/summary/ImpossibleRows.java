package org.etcdbench.report.summary;

import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.util.Results;

/**
 * The imported rows whose figures cannot be true. They are mistakes in a table, and say nothing
 * about its other rows, so they are left out instead of making the whole result invalid.
 */
final class ImpossibleRows {
  private static final int MAX_NAMED = 3;

  private ImpossibleRows() {}

  /** Names the rows and the reason; empty unless they are the only invalid ones, and not all. */
  static Optional<String> leftOut(List<BenchResult> results, List<TestRow> tests) {
    List<ScenarioResult> all = Results.rows(results).toList();
    List<ScenarioResult> invalid = all.stream().filter(row -> !row.verdict().valid()).toList();
    boolean compares = tests.stream().anyMatch(test -> test.figures().size() > 1);
    // a comparison needs two valid figures of one test
    boolean answerRemains =
        tests.stream()
            .anyMatch(
                test ->
                    test.figures().stream().filter(Figures::usable).count() > (compares ? 1 : 0));
    if (invalid.isEmpty()
        || !answerRemains
        || !invalid.stream().allMatch(ImpossibleRows::matches)) {
      return Optional.empty();
    }
    return Optional.of(
        Units.count(invalid.size(), "impossible row")
            + (invalid.size() == 1 ? " is" : " are")
            + " left out ("
            + names(all, invalid)
            + "): "
            + reason(invalid)
            + ".");
  }

  private static boolean matches(ScenarioResult row) {
    return row.importedRow().isPresent()
        && row.verdict().findings().stream()
            .filter(Finding::invalidates)
            .allMatch(finding -> finding.code() == Finding.Code.LITTLES_LAW);
  }

  /** A kind of request stands for its rows if none of them is valid. */
  private static String names(List<ScenarioResult> all, List<ScenarioResult> invalid) {
    RowWords words = RowWords.of(all, Set.of());
    Set<String> withValidRows =
        all.stream()
            .filter(row -> row.verdict().valid())
            .map(words::request)
            .collect(Collectors.toSet());
    List<String> names =
        invalid.stream()
            .map(
                row ->
                    withValidRows.contains(words.request(row))
                        ? words.of(row)
                        : "all " + words.request(row))
            .distinct()
            .toList();
    return names.stream().limit(MAX_NAMED).collect(Collectors.joining("; "))
        + (names.size() > MAX_NAMED ? "; and others" : "");
  }

  private static String reason(List<ScenarioResult> rows) {
    // one impossible run need not show in the mean of its test
    if (!rows.stream().allMatch(row -> Math.abs(row.littlesLawPct()) > row.littlesLawLimitPct())) {
      return ProblemWords.of(Finding.Code.LITTLES_LAW);
    }
    DoubleSummaryStatistics factors =
        rows.stream()
            .mapToDouble(row -> 1 + row.littlesLawPct() / Units.PERCENT)
            .summaryStatistics();
    return Stream.of(factors.getMin(), factors.getMax())
        .map(Units::threeDigits)
        .distinct()
        .collect(
            Collectors.joining(
                " to ", "throughput and latency imply ", " times the stated clients"));
  }
}
