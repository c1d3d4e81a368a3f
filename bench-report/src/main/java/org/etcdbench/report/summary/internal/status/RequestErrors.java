package org.etcdbench.report.summary.internal.status;

import java.util.List;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.RequestError;

/** The errors that made tests invalid. */
public record RequestErrors(List<RequestError> errors) {
  private static final int MAX_ERRORS = 2;

  public static RequestErrors of(List<BenchResult> results) {
    return new RequestErrors(
        results.stream()
            .flatMap(result -> result.scenarios().stream())
            .filter(
                row ->
                    row.verdict().findings().stream()
                        .anyMatch(finding -> finding.code() == Finding.Code.ERRORS))
            .flatMap(row -> RequestError.mostFrequent(row).stream())
            .distinct()
            .limit(MAX_ERRORS)
            .toList());
  }

  /** Each error with its remedy. */
  public List<String> sentences() {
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
  public boolean haveRemedy() {
    return errors.stream().anyMatch(error -> error.remedy().isPresent());
  }
}
