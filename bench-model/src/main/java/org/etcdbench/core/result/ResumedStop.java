package org.etcdbench.core.result;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.Scenario;
import org.jspecify.annotations.Nullable;

/**
 * A stop to protect other clients, after which the benchmark was resumed. The stopped run was one
 * of the worst, so the resumed result may be too good.
 *
 * @param result the ID of the result that was stopped
 * @param test the test that was stopped
 * @param run the number of its stopped run
 * @param reason why that run was stopped
 * @param keptRuns the repetitions that resuming kept; it measured any later one again
 * @param atStop the stopped result's rows, with only the runs that were not kept; null in a summary
 */
public record ResumedStop(
    String result,
    Scenario test,
    int run,
    Finding reason,
    int keptRuns,
    @Nullable List<ScenarioResult> atStop) {

  public ResumedStop {
    Objects.requireNonNull(result, "result is null");
    Objects.requireNonNull(test, "test is null");
    Objects.requireNonNull(reason, "reason is null");
    atStop = atStop == null ? null : List.copyOf(atStop);
  }

  /** Whether the stopped run is missing from the resumed result's figures. */
  public boolean omitted() {
    return run > keptRuns;
  }

  /** Whether a row is the stopped test, or a part of it. */
  public boolean concerns(ScenarioResult row) {
    return test.equals(row.scenario()) || test.parts().contains(row.scenario());
  }

  /** A row of the resumed result as it was at the stop; empty if it had no run yet. */
  public Optional<ScenarioResult> before(ScenarioResult row) {
    return Stream.ofNullable(atStop)
        .flatMap(List::stream)
        .filter(then -> then.scenario().equals(row.scenario()))
        .findFirst()
        .map(
            then ->
                ScenarioResult.judged(
                    row.scenario(),
                    Stream.concat(row.withFirstRuns(keptRuns).runs().stream(), then.runs().stream())
                        .toList(),
                    then.verdict()));
  }
}
