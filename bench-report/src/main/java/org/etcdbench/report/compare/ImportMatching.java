package org.etcdbench.report.compare;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.report.compare.Comparison.Group;
import org.etcdbench.report.compare.Comparison.Row;
import org.etcdbench.report.util.Groups;
import org.etcdbench.report.util.Results;

/**
 * Joins imported rows with the rows of other results that agree in all known keys. Rows are joined
 * only if each is the other's only closest match, so that no counterpart is guessed.
 */
public final class ImportMatching {
  private final Comparison exact;
  private final Counterparts counterparts;
  private final ValueOrder order;

  private ImportMatching(Comparison exact) {
    this.exact = exact;
    this.order = new ValueOrder(exact.values());
    this.counterparts = new Counterparts(exact);
  }

  /** Like {@link Comparison#by}, but an unknown key matches any value in another result. */
  public static Comparison by(ComparedKey key, List<BenchResult> results) {
    Comparison exact = Comparison.by(key, results);
    // imported rows have no parameters
    return results.size() > 1
            && results.stream().anyMatch(BenchResult::imported)
            && !(key instanceof ComparedKey.OfParameter)
        ? new ImportMatching(exact).joined()
        : exact;
  }

  private Comparison joined() {
    List<Group> groups = new ArrayList<>();
    for (List<Group> bucket : Groups.by(exact.groups(), counterparts::parameters).values()) {
      List<Group> joined = new ArrayList<>();
      Groups.by(bucket, ImportMatching::firstSource).values().forEach(next -> add(next, joined));
      groups.addAll(joined);
    }
    IdentityHashMap<Row, Integer> positions = new IdentityHashMap<>();
    ComparedRows.of(exact).forEach(row -> positions.put(row, positions.size()));
    groups.sort(
        Comparator.comparingInt(
            group ->
                group.rows().stream()
                    .mapToInt(row -> positions.getOrDefault(row, 0))
                    .min()
                    .orElseThrow()));
    return new Comparison(exact.key(), exact.values(), labeled(groups));
  }

  private static int firstSource(Group group) {
    return group.rows().stream().mapToInt(Row::source).min().orElseThrow();
  }

  /** Adds the groups that begin in one result to those of the earlier results. */
  private void add(List<Group> next, List<Group> joined) {
    if (joined.isEmpty()) {
      joined.addAll(next);
      return;
    }
    Function<Group, List<Group>> inEarlier = counterparts.closestAmong(joined);
    Function<Group, List<Group>> inNext = counterparts.closestAmong(next);
    IdentityHashMap<Group, Group> additions = new IdentityHashMap<>();
    for (Group group : next) {
      List<Group> closest = inEarlier.apply(group);
      List<Group> back = closest.size() == 1 ? inNext.apply(closest.get(0)) : List.of();
      if (back.size() == 1 && back.get(0).equals(group)) {
        additions.put(closest.get(0), group);
      } else {
        joined.add(group);
      }
    }
    joined.replaceAll(
        group -> additions.containsKey(group) ? join(group, additions.get(group)) : group);
  }

  private Group join(Group one, Group other) {
    return new Group(
        one.label(),
        order.sort(Stream.concat(one.rows().stream(), other.rows().stream()).toList(), Row::value));
  }

  private List<Group> labeled(List<Group> groups) {
    ComparedKeys keys = counterparts.compared();
    RowLabels labels =
        RowLabels.of(groups.stream().map(ImportMatching::bestKnown).toList(), keys.compared());
    return groups.stream()
        .map(
            group ->
                new Group(
                    keys.withOtherParameters(labels.of(bestKnown(group)), bestKnown(group)),
                    group.rows()))
        .toList();
  }

  private static ScenarioResult bestKnown(Group group) {
    return naming(group).get(0);
  }

  /**
   * The rows whose keys name the tests. An imported row with a measured counterpart is not among
   * them, because its unknown keys do not tell tests apart.
   */
  public static List<ScenarioResult> naming(Comparison comparison) {
    return comparison.groups().stream().flatMap(group -> naming(group).stream()).toList();
  }

  private static List<ScenarioResult> naming(Group group) {
    return Results.preferMeasured(group.rows().stream().map(Row::result).toList());
  }
}
