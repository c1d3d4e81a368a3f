package org.etcdbench.report.compare;

import com.google.common.collect.Sets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.compare.Comparison.Group;
import org.etcdbench.report.compare.Comparison.Row;
import org.etcdbench.report.util.Groups;
import org.etcdbench.report.util.Results;

/**
 * A row that a comparison does not compare with any other.
 *
 * @param source the zero-based index of the row's result
 * @param keys the unknown keys that make the row {@link Reason#AMBIGUOUS}; otherwise empty
 */
public record Omission(int source, ScenarioResult row, Reason reason, List<ScenarioKey> keys) {
  public Omission {
    keys = List.copyOf(keys);
  }

  /** Why a row is not compared. */
  public enum Reason {
    /** The compared key does not apply to the test. */
    NO_VALUE,
    /** An imported row does not state the compared key. */
    UNKNOWN_VALUE,
    /** Only an unknown key could decide between several possible counterparts. */
    AMBIGUOUS,
    /** No other row differs only in the compared key. */
    NO_COUNTERPART
  }

  /** The rows that are not compared, in order. Tests that a row pattern excluded are not listed. */
  public static List<Omission> of(Comparison comparison, List<BenchResult> results) {
    List<Omission> omissions = new ArrayList<>(withoutValue(comparison, results));
    boolean imports = results.size() > 1 && results.stream().anyMatch(BenchResult::imported);
    List<Group> alone = comparison.alone();
    Function<Group, List<ScenarioKey>> undecided =
        imports && !alone.isEmpty() ? undecided(comparison) : group -> List.of();
    for (Group group : alone) {
      List<ScenarioKey> keys = undecided.apply(group);
      Row row = group.rows().get(0);
      omissions.add(
          new Omission(
              row.source(),
              row.result(),
              keys.isEmpty() ? Reason.NO_COUNTERPART : Reason.AMBIGUOUS,
              keys));
    }
    omissions.sort(Comparator.comparingInt(Omission::source));
    return omissions;
  }

  private static List<Omission> withoutValue(Comparison comparison, List<BenchResult> results) {
    ScenarioKey key = comparison.key().ofScenario().orElse(null);
    ComparedKeys keys = ComparedKeys.of(comparison.key(), Results.rows(results).toList());
    List<Omission> omissions = new ArrayList<>();
    for (int source = 0; key != null && source < results.size(); source++) {
      int own = source;
      Set<ScenarioResult> included = Sets.newIdentityHashSet();
      ComparedRows.of(comparison)
          .filter(row -> row.source() == own)
          .forEach(row -> included.add(row.result()));
      for (ScenarioResult row : results.get(source).scenarios()) {
        if ((!ComparedKeys.applies(comparison.key(), row) || keys.lacksName(row))
            && !included.contains(row)) {
          boolean unknown =
              row.importedRow().filter(one -> one.unknown().contains(key)).isPresent();
          omissions.add(
              new Omission(
                  source, row, unknown ? Reason.UNKNOWN_VALUE : Reason.NO_VALUE, List.of()));
        }
      }
    }
    return omissions;
  }

  /** Finds the keys in which a group's possible counterparts differ, or its rivals for them. */
  private static Function<Group, List<ScenarioKey>> undecided(Comparison comparison) {
    Counterparts counterparts = new Counterparts(comparison);
    Map<List<String>, Function<Group, List<Group>>> searches = new HashMap<>();
    Groups.by(comparison.groups(), counterparts::parameters)
        .forEach((parameters, alike) -> searches.put(parameters, counterparts.closestAmong(alike)));
    IdentityHashMap<List<Group>, List<ScenarioKey>> varying = new IdentityHashMap<>();
    return group -> {
      Function<Group, List<Group>> search =
          Objects.requireNonNull(searches.get(counterparts.parameters(group)));
      List<Group> closest = search.apply(group);
      return varying.computeIfAbsent(
          closest.size() == 1 ? search.apply(closest.get(0)) : closest, counterparts::varying);
    };
  }
}
