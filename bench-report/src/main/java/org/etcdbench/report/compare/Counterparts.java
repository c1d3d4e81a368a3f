package org.etcdbench.report.compare;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.compare.Comparison.Group;
import org.etcdbench.report.compare.Comparison.Row;

/**
 * Finds the groups of other results that may describe the same test as a group, given that some
 * keys of imported rows are unknown.
 */
final class Counterparts {
  private final ComparedKeys compared;

  /** The keys that must agree. */
  private final Set<ScenarioKey> keys;

  private final IdentityHashMap<Row, KnownKeys> known = new IdentityHashMap<>();

  /**
   * The keys that must be equal in any match, which spare comparing each group with every other.
   */
  private final List<ScenarioKey> exactKeys;

  Counterparts(Comparison comparison) {
    List<Row> rows = ComparedRows.of(comparison).toList();
    compared = ComparedKeys.of(comparison.key(), rows.stream().map(Row::result).toList());
    keys = compared.others();
    rows.forEach(row -> known.put(row, KnownKeys.of(row.result())));
    exactKeys =
        keys.stream()
            .filter(
                key ->
                    known.values().stream()
                        .noneMatch(row -> row.unknown().contains(key) || row.mayDiffer(key)))
            .toList();
  }

  /** The keys that must agree, without the compared ones. */
  Set<ScenarioKey> keys() {
    return keys;
  }

  ComparedKeys compared() {
    return compared;
  }

  /** Groups with different values of this cannot match. */
  List<Optional<String>> bucket(Group group) {
    Row first = group.rows().get(0);
    return Stream.concat(
            exactKeys.stream().map(known(first)::value),
            compared.otherParameters(first.result()).stream().map(Optional::of))
        .toList();
  }

  /** The candidates that match the group most closely; several if nothing decides between them. */
  List<Group> closest(Group group, List<Group> candidates) {
    List<Group> closest = new ArrayList<>();
    int least = Integer.MAX_VALUE;
    for (Group candidate : candidates) {
      OptionalInt distance = distance(group, candidate);
      if (distance.isPresent() && distance.getAsInt() <= least) {
        if (distance.getAsInt() < least) {
          closest.clear();
        }
        least = distance.getAsInt();
        closest.add(candidate);
      }
    }
    return closest;
  }

  /** The largest distance between their rows; empty if no match. */
  private OptionalInt distance(Group one, Group other) {
    int worst = 0;
    for (Row a : one.rows()) {
      for (Row b : other.rows()) {
        OptionalInt distance =
            a.source() == b.source() || a.value().equals(b.value())
                ? OptionalInt.empty()
                : known(a).distanceTo(known(b), keys);
        if (distance.isEmpty()) {
          return distance;
        }
        worst = Math.max(worst, distance.getAsInt());
      }
    }
    return OptionalInt.of(worst);
  }

  /** The keys whose values tell the groups apart. */
  List<ScenarioKey> varying(List<Group> groups) {
    return keys.stream()
        .filter(
            key ->
                groups.stream()
                        .map(group -> known(group.rows().get(0)).value(key))
                        .distinct()
                        .count()
                    > 1)
        .toList();
  }

  KnownKeys known(Row row) {
    return Objects.requireNonNull(known.get(row));
  }
}
