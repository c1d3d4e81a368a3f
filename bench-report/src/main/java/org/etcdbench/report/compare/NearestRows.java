package org.etcdbench.report.compare;

import com.google.common.collect.Sets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.etcdbench.core.result.EnvironmentKey;
import org.etcdbench.core.result.Fingerprint.Mismatch;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.util.Groups;

/**
 * The two most similar rows of different results.
 *
 * @param one the first row's label
 * @param other the second row's label
 * @param oneSource the zero-based index of the first row's result
 * @param otherSource the zero-based index of the second row's result
 * @param mismatches the keys in which the rows differ, apart from the compared key
 */
record NearestRows(
    String one, String other, int oneSource, int otherSource, List<Mismatch> mismatches) {
  NearestRows {
    mismatches = List.copyOf(mismatches);
  }

  private record Named(int position, String label, Comparison.Row row, KnownKeys known) {
    String value(ScenarioKey key) {
      return row.result()
          .key(key)
          .orElse(known.unknown().contains(key) ? EnvironmentKey.UNKNOWN : EnvironmentKey.NONE);
    }
  }

  private record Pair(Named one, Named other) {
    List<ScenarioKey> differing(ComparedKeys keys) {
      return keys.others().stream()
          .filter(key -> one.known().relation(key, other.known()) == KnownKeys.Relation.DIFFERENT)
          .toList();
    }
  }

  /** Finds the rows that differ in the fewest keys; empty unless two results have rows. */
  static Optional<NearestRows> in(Comparison comparison) {
    List<Named> rows = new ArrayList<>();
    for (Comparison.Group group : comparison.groups()) {
      group
          .rows()
          .forEach(
              row ->
                  rows.add(new Named(rows.size(), group.label(), row, KnownKeys.of(row.result()))));
    }
    ComparedKeys keys =
        ComparedKeys.of(
            comparison.key(), rows.stream().map(named -> named.row().result()).toList());
    Set<ScenarioKey> varying =
        Sets.immutableEnumSet(
            Sets.filter(keys.others(), key -> Groups.differ(rows, row -> row.known().value(key))));
    NavigableMap<Integer, KeyIndex<Named>> bySource = new TreeMap<>();
    Groups.by(rows, named -> named.row().source())
        .forEach((source, own) -> bySource.put(source, new KeyIndex<>(own, Named::known)));
    for (int equal = varying.size(); equal >= 0; equal--) {
      List<Set<ScenarioKey>> choices = List.copyOf(Sets.combinations(varying, equal));
      for (Named one : rows) {
        Optional<Named> other =
            bySource.tailMap(one.row().source(), false).values().stream()
                .flatMap(
                    later ->
                        choices.stream()
                            .flatMap(some -> later.matching(one.known(), some).stream()))
                .min(Comparator.comparingInt(Named::position));
        if (other.isPresent()) {
          return Optional.of(of(new Pair(one, other.get()), keys));
        }
      }
    }
    return Optional.empty();
  }

  /** Unknown keys are listed only if nothing else keeps the rows apart. */
  private static NearestRows of(Pair pair, ComparedKeys keys) {
    Named one = pair.one();
    Named other = pair.other();
    List<ScenarioKey> differing = pair.differing(keys);
    List<Mismatch> mismatches =
        (differing.isEmpty() ? keys.others() : differing)
            .stream()
                .map(key -> new Mismatch(key.label(), one.value(key), other.value(key)))
                .filter(mismatch -> !mismatch.value().equals(mismatch.other()))
                .toList();
    return new NearestRows(
        one.label(), other.label(), one.row().source(), other.row().source(), mismatches);
  }
}
