package org.etcdbench.report.trend;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.CapacityEstimate;
import org.etcdbench.core.result.CapacityResult;
import org.etcdbench.core.result.CapacityResult.End;
import org.etcdbench.core.result.ResultSummary;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.util.Median;
import org.etcdbench.report.metric.Metric;

/**
 * The capacity of one test in one result.
 *
 * @param scenario the test at its sustained rate
 * @param targets the targets as text
 * @param searches at least one
 */
record SearchedCapacity(Scenario scenario, String targets, List<CapacityResult> searches) {
  /** The highest rate that meets the targets. Its values come from searches, not from rows. */
  static final TrendMetric CAPACITY =
      new TrendMetric(
          new Metric(
              "capacity",
              Metric.Unit.OPS_PER_SEC,
              Metric.Better.HIGHER,
              0,
              measured -> Double.NaN,
              "capacity",
              Metric.Aggregation.MEAN,
              null),
          row -> Double.NaN);

  /** The capacities in a result, excluding searches that checked only one given rate. */
  static List<SearchedCapacity> of(ResultSummary result) {
    Map<List<Optional<String>>, List<CapacityResult>> byTest = new LinkedHashMap<>();
    for (CapacityResult search : result.searches()) {
      if (search.asked().isEmpty()) {
        byTest.computeIfAbsent(keys(search), keys -> new ArrayList<>()).add(search);
      }
    }
    return byTest.values().stream()
        .map(
            searches -> {
              CapacityResult last = searches.get(searches.size() - 1);
              return new SearchedCapacity(last.scenario(), targets(last), searches);
            })
        .toList();
  }

  private static List<Optional<String>> keys(CapacityResult search) {
    return Stream.concat(
            Stream.of(ScenarioKey.values())
                .filter(key -> key != ScenarioKey.RATE)
                .map(key -> key.of(search.scenario())),
            Stream.of(Optional.of(targets(search))))
        .toList();
  }

  private static String targets(CapacityResult search) {
    return search.targets().stream().map(Slo::text).collect(Collectors.joining(" "));
  }

  /** Whether every search ran to completion. */
  boolean ended() {
    return searches.stream()
        .noneMatch(
            search ->
                search.end() == End.FAILED
                    || search.end() == End.INTERRUPTED
                    || search.end() == End.OTHERS_WAITED);
  }

  /** The median estimate; empty if any search found only a bound or a very wide interval. */
  OptionalDouble holdsPerSec() {
    boolean known =
        searches.stream()
            .allMatch(search -> search.estimated().filter(CapacityEstimate::useful).isPresent());
    double[] perSec =
        searches.stream()
            .flatMap(search -> search.estimated().stream())
            .mapToDouble(CapacityEstimate::perSec)
            .toArray();
    return known ? OptionalDouble.of(Median.lower(perSec)) : OptionalDouble.empty();
  }
}
