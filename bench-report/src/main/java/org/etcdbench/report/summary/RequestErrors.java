package org.etcdbench.report.summary;

import java.util.List;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.RequestError;
import org.etcdbench.report.util.Results;

/** The errors that made tests invalid. */
record RequestErrors(List<RequestError> errors) {
  private static final int MAX_ERRORS = 2;

  static RequestErrors of(List<BenchResult> results) {
    return new RequestErrors(
        Results.rows(results)
            .filter(row -> Results.has(row.verdict().findings(), Finding.Code.ERRORS))
            .flatMap(row -> RequestError.mostFrequent(row).stream())
            .distinct()
            .limit(MAX_ERRORS)
            .toList());
  }

  /** Each error with its remedy. */
  List<String> sentences() {
    return errors.stream()
        .map(
            error ->
                "Requests failed with \""
                    + error.text()
                    + "\""
                    + error.remedy().map(remedy -> ": " + remedy).orElse("")
                    + ".")
        .toList();
  }

  /** Whether the user must change something before running the tests again. */
  boolean haveRemedy() {
    return errors.stream().anyMatch(error -> error.remedy().isPresent());
  }
}
