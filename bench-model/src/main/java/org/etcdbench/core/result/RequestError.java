package org.etcdbench.core.result;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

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
        .flatMap(run -> Stream.concat(Stream.of(run), droppedWithErrors(run)))
        .flatMap(run -> run.measured().stream())
        .flatMap(iteration -> iteration.errorTexts().entrySet().stream())
        .forEach(
            entry -> counts.merge(withoutDetails(entry.getKey()), entry.getValue(), Long::sum));
    return counts.entrySet().stream()
        .max(Map.Entry.comparingByValue())
        .map(most -> new RequestError(most.getKey()));
  }

  private static Stream<RunResult> droppedWithErrors(RunResult replacement) {
    return replacement.replacedRuns().stream()
        .filter(dropped -> dropped.evidence().filter(kept -> kept.errors() > 0).isPresent())
        .map(ReplacedRun::run);
  }

  /** Strips sizes and status codes, so that occurrences of one error are counted together. */
  private static String withoutDetails(String description) {
    return KnownError.in(description).map(KnownError::text).orElse(description);
  }

  /** Returns advice for fixing the error, if it is a known one. */
  public Optional<String> remedy() {
    return KnownError.in(text).map(KnownError::remedy);
  }
}
