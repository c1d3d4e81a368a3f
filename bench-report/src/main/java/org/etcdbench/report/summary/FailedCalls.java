package org.etcdbench.report.summary;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.RequestError;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.util.Results;

/** Describes failures that are too few to make a test invalid, and mistakes in custom code. */
public final class FailedCalls {
  private static final int MAX_TESTS = 3;

  private FailedCalls() {}

  /** Returns a sentence for each test with such a failure or mistake. */
  public static List<String> sentences(List<BenchResult> results) {
    List<ScenarioResult> rows =
        Results.rows(results).filter(row -> !row.scenario().partOfAnother()).toList();
    RowWords words = RowWords.of(rows, Set.of());
    List<String> failed =
        rows.stream().flatMap(row -> failure(row, words).stream()).distinct().toList();
    List<String> sentences = new ArrayList<>(failed.stream().limit(MAX_TESTS).toList());
    if (failed.size() > MAX_TESTS) {
      sentences.add(
          "Requests also failed in " + Units.count(failed.size() - MAX_TESTS, "more test") + ".");
    }
    sentences.addAll(notWaiting(rows));
    return sentences;
  }

  /**
   * For a capacity search, whose trials count failures: the first exception, and any missing wait.
   */
  public static List<String> ofTrials(List<ScenarioResult> trials) {
    Optional<String> exception =
        trials.stream().flatMap(row -> first(row, Finding.Code.CODE_THREW).stream()).findFirst();
    return Stream.concat(exception.stream(), notWaiting(trials).stream()).toList();
  }

  /** Returns a sentence for each custom test whose calls did not wait, and that stays valid. */
  private static List<String> notWaiting(List<ScenarioResult> rows) {
    return rows.stream()
        // the status of a summary already describes these
        .filter(row -> first(row, Finding.Code.REQUESTS_NOT_AWAITED).isEmpty())
        .flatMap(
            row ->
                first(row, Finding.Code.CODE_DID_NOT_WAIT)
                    .or(() -> first(row, Finding.Code.CODE_SENT_NOTHING))
                    .stream())
        .distinct()
        .toList();
  }

  /** Returns the first failed assertion of custom code. */
  public static Optional<String> assertion(List<BenchResult> results) {
    return Results.rows(results)
        .flatMap(row -> first(row, Finding.Code.ASSERTION_FAILED).stream())
        .findFirst();
  }

  /** Says which code is invalid because it did not wait, and how it can. */
  static Optional<String> notAwaited(List<BenchResult> results) {
    return Results.rows(results)
        .flatMap(row -> first(row, Finding.Code.REQUESTS_NOT_AWAITED).stream())
        .findFirst();
  }

  /** The status of a summary already describes the errors that make a test invalid. */
  private static Optional<String> failure(ScenarioResult row, RowWords words) {
    List<Finding> findings = row.verdict().findings();
    if (Results.has(findings, Finding.Code.ERRORS)
        || Results.has(findings, Finding.Code.ASSERTION_FAILED)) {
      return Optional.empty();
    }
    if (!Results.has(findings, Finding.Code.SOME_ERRORS) || row.importedRow().isPresent()) {
      return first(row, Finding.Code.CODE_THREW)
          .filter(any -> row.errors() == 0)
          .map(text -> "Outside the measurement, " + RowWords.uncapitalized(text));
    }
    return Optional.of(
        RowWords.capitalized(words.of(row))
            + ": "
            + Units.grouped((double) row.errors(), 0)
            + " of "
            + Units.grouped((double) row.attempts(), 0)
            + " failed"
            + RequestError.mostFrequent(row).map(most -> " with \"" + most.text() + '"').orElse("")
            + ".");
  }

  private static Optional<String> first(ScenarioResult row, Finding.Code code) {
    return row.verdict().findings().stream()
        .filter(finding -> finding.code() == code)
        .findFirst()
        .map(finding -> RowWords.sentence(finding.message()));
  }
}
