package org.etcdbench.report.compare;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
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
  /**
   * Only so many rows of a result are tried against all rows of the later ones. One pair is enough
   * to show what keeps the results apart, and trying all would take quadratic time.
   */
  private static final int MAX_TRIED_ROWS = 100;

  NearestRows {
    mismatches = List.copyOf(mismatches);
  }

  private record Named(int position, String label, Comparison.Row row, KnownKeys known) {
    String value(ScenarioKey key) {
      return row.result()
          .key(key)
          .orElse(known.unknown().contains(key) ? EnvironmentKey.UNKNOWN : EnvironmentKey.NONE);
    }

    List<ScenarioKey> differing(Named other, List<ScenarioKey> keys) {
      return keys.stream()
          .filter(key -> known.relation(key, other.known()) == KnownKeys.Relation.DIFFERENT)
          .toList();
    }
  }

  private record Pair(Named one, Named other, List<ScenarioKey> differing) {}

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
    List<ScenarioKey> varying =
        keys.others().stream()
            .filter(key -> Groups.differ(rows, row -> row.known().value(key)))
            .toList();
    return Groups.by(rows, named -> named.row().source()).values().stream()
        .flatMap(own -> own.stream().limit(MAX_TRIED_ROWS))
        .sorted(Comparator.comparingInt(Named::position))
        .flatMap(
            one ->
                rows.stream()
                    .filter(other -> other.row().source() > one.row().source())
                    .map(other -> new Pair(one, other, one.differing(other, varying))))
        .min(Comparator.comparingInt(pair -> pair.differing().size()))
        .map(pair -> of(pair, keys));
  }

  /** Unknown keys are listed only if nothing else keeps the rows apart. */
  private static NearestRows of(Pair pair, ComparedKeys keys) {
    Named one = pair.one();
    Named other = pair.other();
    List<ScenarioKey> differing = pair.differing();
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
