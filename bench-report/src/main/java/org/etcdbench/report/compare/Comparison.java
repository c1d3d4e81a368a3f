package org.etcdbench.report.compare;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.util.Groups;

/**
 * Groups of scenarios that differ in one key.
 *
 * @param values the key's values: ascending for numeric scenario keys, otherwise in order of first
 *     occurrence. The first is the baseline. Closed loads that differ in both conns and clients
 *     appear as pairs
 * @param groups scenarios that are equal in all other keys, in order of first occurrence
 */
public record Comparison(ComparedKey key, List<String> values, List<Group> groups) {

  /** Candidates for the default comparison key, in order of preference. */
  private static final List<ScenarioKey> PREFERRED_KEYS =
      List.of(
          ScenarioKey.MEMBERS,
          ScenarioKey.DRIVER,
          ScenarioKey.DB_SIZE,
          ScenarioKey.DB_HISTORY,
          ScenarioKey.DB_FREE,
          ScenarioKey.DB_VALUE_SIZE,
          ScenarioKey.WATCHERS,
          ScenarioKey.RATE);

  public Comparison {
    Objects.requireNonNull(key, "key is null");
    values = List.copyOf(values);
    groups = List.copyOf(groups);
  }

  /**
   * Scenarios that are equal in all keys but the compared one.
   *
   * @param label names what they have in common
   * @param rows in the order of the comparison's values
   */
  public record Group(String label, List<Row> rows) {
    public Group {
      Objects.requireNonNull(label, "label is null");
      rows = List.copyOf(rows);
    }
  }

  /**
   * One scenario of a group.
   *
   * @param value the value of the compared key
   * @param source the zero-based index of the result that contains the scenario
   * @param startSpreads the standard deviation between invocations by metric name, where 0.06 is
   *     6%. For other metrics, it is assumed
   * @param separateQuota whether the members had a CPU quota that lighter loads of the group
   *     lacked. Rows that differ in this have no ratio
   */
  public record Row(
      String value,
      ScenarioResult result,
      int source,
      Map<String, Double> startSpreads,
      boolean separateQuota) {
    public Row {
      Objects.requireNonNull(value, "value is null");
      Objects.requireNonNull(result, "result is null");
      startSpreads = Map.copyOf(startSpreads);
    }

    /** Returns a copy with other measurements. */
    public Row with(ScenarioResult other) {
      return new Row(value, other, source, startSpreads, separateQuota);
    }

    /** Estimates how a metric differs from the baseline row, across runs. */
    public Difference differenceTo(Row base, Metric metric) {
      if (separateQuota != base.separateQuota) {
        return new Difference(
            metric,
            metric.ifSupported(Measured.of(base.result)),
            metric.ifSupported(Measured.of(result)),
            null,
            "only one of the two tests had a CPU quota");
      }
      boolean sameResult = source == base.source;
      double logError =
          InvocationError.logError(metric, base.result, result, sameResult, startSpreads);
      return logError > 0
          ? Difference.withError(metric, base.result, result, logError)
          : Difference.of(metric, base.result, result, sameResult);
    }
  }

  /**
   * Chooses the default comparison key: the first that varies, such as cluster size, driver or
   * rate. Falls back to cluster size, so that no scenario is hidden.
   */
  public static ScenarioKey mostTelling(BenchResult result) {
    if (result.storageRuns().isPresent()) {
      return ScenarioKey.DB_SIZE;
    }
    return PREFERRED_KEYS.stream()
        .filter(key -> result.scenarios().stream().allMatch(row -> row.key(key).isPresent()))
        .filter(key -> Groups.differ(result.scenarios(), row -> row.key(key)))
        .filter(key -> by(key, result).groups().stream().anyMatch(group -> group.rows().size() > 1))
        .findFirst()
        .orElse(ScenarioKey.MEMBERS);
  }

  /** Compares a result's scenarios by a key; see {@link #by(ComparedKey, List)}. */
  public static Comparison by(ScenarioKey key, BenchResult result) {
    return by(new ComparedKey.OfScenario(key), List.of(result));
  }

  /**
   * Compares the scenarios of several results by a key, omitting those that lack the key. A
   * scenario without a variant is compared with its variants, under the value {@code (none)}.
   *
   * @throws IllegalArgumentException if two rows have the same scenario and key value
   */
  public static Comparison by(ComparedKey key, List<BenchResult> results) {
    return new ComparisonBuilder(key, results).comparison();
  }

  /**
   * Returns a copy with another baseline. If only the names in imported variants are compared, a
   * whole variant stands for its name.
   *
   * @throws IllegalArgumentException if {@code base} is not one of the values
   */
  public Comparison withBase(String base) {
    ValueOrder order =
        new ValueOrder(values).withFirst(values.contains(base) ? base : valueOfVariant(base));
    return new Comparison(
        key,
        order.values(),
        groups.stream()
            .map(group -> new Group(group.label(), order.sort(group.rows(), Row::value)))
            .toList());
  }

  private String valueOfVariant(String variant) {
    return groups.stream()
        .flatMap(group -> group.rows().stream())
        .filter(row -> key.ofScenario().equals(Optional.of(ScenarioKey.VARIANT)))
        .filter(row -> row.result().key(ScenarioKey.VARIANT).equals(Optional.of(variant)))
        .map(Row::value)
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "no test has %s '%s'; available values: %s"
                        .formatted(key.label(), variant, String.join(", ", values))));
  }

  /**
   * Keeps the groups whose label matches a pattern, or all groups if there is no pattern.
   *
   * @throws IllegalArgumentException if a pattern matches no label
   */
  public Comparison withRows(List<RowPattern> patterns) {
    RowPattern.requireMatches(patterns, groups.stream().map(Group::label).toList());
    return only(group -> RowPattern.chooses(patterns, group.label()));
  }

  /** Keeps only the groups with at least two rows. */
  public Comparison shared() {
    return only(group -> group.rows().size() > 1);
  }

  /** The groups with a single row. */
  public List<Group> alone() {
    return groups.stream().filter(group -> group.rows().size() == 1).toList();
  }

  private Comparison only(Predicate<Group> which) {
    List<Group> left = groups.stream().filter(which).toList();
    Set<String> remaining =
        left.stream()
            .flatMap(group -> group.rows().stream())
            .map(Row::value)
            .collect(Collectors.toSet());
    return new Comparison(key, values.stream().filter(remaining::contains).toList(), left);
  }

  /** The baseline value; empty if there are no scenarios. */
  public Optional<String> base() {
    return values.stream().findFirst();
  }
}
