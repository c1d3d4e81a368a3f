package org.etcdbench.core.result;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Why requests failed.
 *
 * @param text the error in etcd's own words, if etcd returned one
 */
public record RequestError(String text) {

  /** The most frequent error among a test's measured requests; empty if none was recorded. */
  public static Optional<RequestError> mostFrequent(ScenarioResult test) {
    Map<String, Long> counts = new TreeMap<>();
    test.measuredRuns().stream()
        .flatMap(run -> run.measured().stream())
        .flatMap(iteration -> iteration.errorTexts().entrySet().stream())
        .forEach(
            entry -> counts.merge(withoutDetails(entry.getKey()), entry.getValue(), Long::sum));
    return counts.entrySet().stream()
        .max(Map.Entry.comparingByValue())
        .map(most -> new RequestError(most.getKey()));
  }

  /** Sizes and status codes would split the count of one error. */
  private static String withoutDetails(String description) {
    return KnownError.in(description).map(KnownError::text).orElse(description);
  }

  /** What to do about it; empty for an error that is not well known. */
  public Optional<String> remedy() {
    return KnownError.in(text).map(KnownError::remedy);
  }
}
