package org.etcdbench.report.trend;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.stream.Stream;
import org.etcdbench.core.result.ResultSummary;
import org.etcdbench.core.result.ScenarioSummary;
import org.etcdbench.core.scenario.Scenario;

/**
 * One row as measured in one result.
 *
 * @param summary empty for a capacity search
 * @param value returns a metric's value; empty if it is missing or based on too few requests
 * @param paired empty if the result was measured alone
 */
record MeasuredRow(
    ResultSummary result,
    Scenario scenario,
    boolean valid,
    Optional<ScenarioSummary> summary,
    Function<TrendMetric, OptionalDouble> value,
    Optional<PairedRow> paired) {
  List<String> changesTo(MeasuredRow next) {
    Optional<String> reference =
        paired
            .map(PairedRow::reference)
            .flatMap(
                earlier ->
                    next.paired
                        .map(PairedRow::reference)
                        .filter(later -> !later.sameAs(earlier))
                        .map(later -> "reference " + earlier.label() + " -> " + later.label()));
    return Stream.concat(reference.stream(), ownChangesTo(next).stream()).toList();
  }

  private List<String> ownChangesTo(MeasuredRow next) {
    boolean same =
        Objects.equals(scenario, next.scenario)
            && Objects.equals(result.environment(), next.result.environment());
    return same
        ? List.of()
        : RunConditions.of(result.environment(), scenario)
            .changesTo(RunConditions.of(next.result.environment(), next.scenario));
  }
}
