package org.etcdbench.report.compare;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.result.EnvironmentKey;
import org.etcdbench.core.result.Fingerprint.Mismatch;
import org.etcdbench.core.scenario.ScenarioKey;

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

  private record Named(String label, Comparison.Row row) {}

  /** Finds the rows that differ in the fewest keys; empty unless two results have rows. */
  static Optional<NearestRows> in(Comparison comparison) {
    List<Named> rows = new ArrayList<>();
    for (Comparison.Group group : comparison.groups()) {
      group.rows().forEach(row -> rows.add(new Named(group.label(), row)));
    }
    ComparedKeys keys =
        ComparedKeys.of(
            comparison.key(), rows.stream().map(named -> named.row().result()).toList());
    return rows.stream()
        .flatMap(
            one ->
                rows.stream()
                    .filter(other -> other.row().source() > one.row().source())
                    .map(other -> of(one, other, keys)))
        .min(Comparator.comparingInt(pair -> pair.mismatches().size()));
  }

  private static NearestRows of(Named one, Named other, ComparedKeys keys) {
    List<Mismatch> mismatches = new ArrayList<>();
    for (ScenarioKey key : keys.others()) {
      Optional<String> a = one.row().result().key(key);
      Optional<String> b = other.row().result().key(key);
      if (!a.equals(b)) {
        mismatches.add(
            new Mismatch(
                key.label(), a.orElse(EnvironmentKey.UNKNOWN), b.orElse(EnvironmentKey.UNKNOWN)));
      }
    }
    return new NearestRows(
        one.label(), other.label(), one.row().source(), other.row().source(), mismatches);
  }
}
