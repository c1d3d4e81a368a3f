package org.etcdbench.report.compare;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.compare.Comparison.Group;
import org.etcdbench.report.compare.Comparison.Row;
import org.etcdbench.report.util.Groups;

/**
 * Finds the groups of other results that may describe the same test as a group, given that some
 * keys of imported rows are unknown.
 */
final class Counterparts {
  private final ComparedKeys compared;

  /** The keys that must agree. */
  private final Set<ScenarioKey> keys;

  private final IdentityHashMap<Row, KnownKeys> known = new IdentityHashMap<>();

  Counterparts(Comparison comparison) {
    List<Row> rows = ComparedRows.of(comparison).toList();
    compared = ComparedKeys.of(comparison.key(), rows.stream().map(Row::result).toList());
    keys = compared.others();
    rows.forEach(row -> known.put(row, KnownKeys.of(row.result())));
  }

  /** The keys that must agree, without the compared ones. */
  Set<ScenarioKey> keys() {
    return keys;
  }

  ComparedKeys compared() {
    return compared;
  }

  /**
   * Returns a search for the candidates that match a group most closely; several if nothing decides
   * between them.
   */
  Function<Group, List<Group>> closestAmong(List<Group> candidates) {
    KeyIndex<Group> index = new KeyIndex<>(candidates, group -> known(group.rows().get(0)));
    // many groups can have the same counterpart, whose rivals are then asked for again
    IdentityHashMap<Group, List<Group>> found = new IdentityHashMap<>();
    return group ->
        found.computeIfAbsent(
            group, any -> closest(group, index.matching(known(group.rows().get(0)), keys)));
  }

  /** Groups with different values of this cannot match. */
  List<String> parameters(Group group) {
    return compared.otherParameters(group.rows().get(0).result());
  }

  private List<Group> closest(Group group, List<Group> candidates) {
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
        .filter(key -> Groups.differ(groups, group -> known(group.rows().get(0)).value(key)))
        .toList();
  }

  KnownKeys known(Row row) {
    return Objects.requireNonNull(known.get(row));
  }
}
