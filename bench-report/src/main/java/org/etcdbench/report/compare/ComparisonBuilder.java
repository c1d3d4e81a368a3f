package org.etcdbench.report.compare;

import com.google.common.collect.Sets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.compare.Comparison.Group;
import org.etcdbench.report.compare.Comparison.Row;
import org.etcdbench.report.util.Groups;
import org.etcdbench.report.util.Results;

/** Builds a comparison by grouping the rows that differ in only one key. */
final class ComparisonBuilder {
  private static final String NO_VARIANT = "(none)";

  private final ComparedKey key;
  private final List<BenchResult> results;
  private final ComparedKeys keys;
  private final Set<ScenarioResult> unvaried;
  private final List<Row> rows;

  ComparisonBuilder(ComparedKey key, List<BenchResult> results) {
    this.key = key;
    this.results = List.copyOf(results);
    List<ScenarioResult> all = Results.rows(results).toList();
    this.keys =
        ComparedKeys.of(key, all.stream().filter(row -> ComparedKeys.applies(key, row)).toList());
    this.unvaried = unvaried(all);
    this.rows = rows();
  }

  private boolean hasKey(ScenarioResult row) {
    return ComparedKeys.applies(key, row) && !keys.lacksName(row);
  }

  /** In a comparison of variants, the rows without one that other rows are variants of. */
  private Set<ScenarioResult> unvaried(List<ScenarioResult> all) {
    Set<ScenarioResult> found = Sets.newIdentityHashSet();
    if (key.equals(new ComparedKey.OfScenario(ScenarioKey.VARIANT))) {
      for (List<ScenarioResult> alike : Groups.by(all, keys::otherValues).values()) {
        List<ScenarioResult> without = alike.stream().filter(row -> !hasKey(row)).toList();
        boolean nameTaken = alike.stream().map(keys::value).anyMatch(NO_VARIANT::equals);
        if (without.size() == 1 && alike.size() > 1 && !nameTaken) {
          found.addAll(without);
        }
      }
    }
    return found;
  }

  private List<Row> rows() {
    List<String> names = ResultNames.of(results);
    List<Row> all = new ArrayList<>();
    for (int source = 0; source < results.size(); source++) {
      for (ScenarioResult row : results.get(source).scenarios()) {
        if (hasKey(row)) {
          all.add(new Row(value(row, source, names), row, source, Map.of(), false));
        } else if (unvaried.contains(row)) {
          all.add(new Row(NO_VARIANT, row, source, Map.of(), false));
        }
      }
    }
    return all;
  }

  private String value(ScenarioResult row, int source, List<String> names) {
    if (key instanceof ComparedKey.OfResult) {
      return names.get(source);
    }
    return key.ofEnvironment()
        .map(of -> of.of(results.get(source).environment()))
        .orElseGet(() -> keys.value(row));
  }

  /**
   * Builds the comparison.
   *
   * @throws IllegalArgumentException if two rows have the same scenario and key value
   */
  Comparison comparison() {
    RowLabels labels = RowLabels.of(rows.stream().map(Row::result).toList(), keys.compared());
    ValueOrder order = ValueOrder.of(key, rows.stream().map(Row::value).toList());
    List<Group> groups = new ArrayList<>();
    for (List<Row> alike : alike()) {
      ScenarioResult first = alike.get(0).result();
      String label = keys.withOtherParameters(labels.of(first), first);
      Group group = new Group(label, order.sort(markQuota(alike), Row::value));
      rejectDuplicates(group);
      groups.add(group);
    }
    return new Comparison(key, order.values(), groups);
  }

  private Iterable<List<Row>> alike() {
    return Groups.by(rows, row -> keys.otherValues(row.result())).values();
  }

  /** Marks the rows that had a CPU quota, if the group also has lighter loads, which get none. */
  private List<Row> markQuota(List<Row> group) {
    if (group.stream().allMatch(row -> row.result().scenario().saturates())) {
      return group;
    }
    return group.stream().map(this::withQuota).toList();
  }

  private Row withQuota(Row row) {
    boolean quota = Results.hasThroughputQuota(results.get(row.source()), row.result().scenario());
    return new Row(row.value(), row.result(), row.source(), row.startSpreads(), quota);
  }

  private void rejectDuplicates(Group group) {
    for (int i = 1; i < group.rows().size(); i++) {
      Row one = group.rows().get(i - 1);
      Row next = group.rows().get(i);
      if (one.value().equals(next.value())) {
        String what = "'" + group.label() + "' with " + key.label() + " " + one.value();
        String first = results.get(one.source()).id();
        throw new IllegalArgumentException(
            one.source() == next.source()
                ? first + " has " + what + " twice, and the two tests cannot be distinguished"
                : first
                    + " and "
                    + results.get(next.source()).id()
                    + " both have "
                    + what
                    + ", so that key does not distinguish them; use --by result, or select other tests");
      }
    }
  }
}
