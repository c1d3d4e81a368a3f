package org.etcdbench.report.compare;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.util.Groups;

/** Finds the items whose keys may match a row's, without trying each item. Not thread-safe. */
final class KeyIndex<T> {
  private final List<T> items;
  private final List<KnownKeys> known;
  private final Map<Kind, List<Integer>> positionsByKind;
  private final Map<Search, Map<List<Optional<String>>, List<Integer>>> tables = new HashMap<>();

  /** Items of one kind must equal a row in the same keys. */
  private record Kind(Set<ScenarioKey> unknown, boolean imported) {}

  private record Search(Kind kind, Set<ScenarioKey> equal) {}

  KeyIndex(List<T> items, Function<T, KnownKeys> keys) {
    this.items = List.copyOf(items);
    this.known = items.stream().map(keys).toList();
    this.positionsByKind =
        Groups.by(
            IntStream.range(0, items.size()).boxed().toList(),
            i -> new Kind(known.get(i).unknown(), known.get(i).imported()));
  }

  /** The items that are {@link KnownKeys.Relation#DIFFERENT} in none of the keys, in order. */
  List<T> matching(KnownKeys row, Set<ScenarioKey> keys) {
    List<Integer> found = new ArrayList<>();
    positionsByKind.forEach(
        (kind, positions) -> {
          Set<ScenarioKey> equal = EnumSet.noneOf(ScenarioKey.class);
          for (ScenarioKey key : keys) {
            if (row.mustEqual(key, known.get(positions.get(0)))) {
              equal.add(key);
            }
          }
          found.addAll(
              tables
                  .computeIfAbsent(
                      new Search(kind, equal),
                      any -> Groups.by(positions, i -> values(known.get(i), equal)))
                  .getOrDefault(values(row, equal), List.of()));
        });
    return found.stream().sorted().map(items::get).toList();
  }

  private static List<Optional<String>> values(KnownKeys row, Set<ScenarioKey> keys) {
    return keys.stream().map(row::value).toList();
  }
}
