package org.etcdbench.report.compare;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.util.Groups;
import org.etcdbench.report.util.ImportedVariant;

/**
 * Finds the tests of a result that may be the same as a test of other machines. Unlike in {@link
 * ImportMatching}, several rows can have one counterpart, such as those of two kinds of disks.
 */
public final class ClosestTests {
  private static final Set<ScenarioKey> KEYS = EnumSet.allOf(ScenarioKey.class);

  private final KeyIndex<Map.Entry<Scenario, KnownKeys>> candidates;

  /**
   * The closest tests.
   *
   * @param tests several if only an unknown key could decide between them
   * @param undecided those keys
   */
  public record Found(List<Scenario> tests, List<ScenarioKey> undecided) {
    public Optional<Scenario> only() {
      return tests.size() == 1 ? Optional.of(tests.get(0)) : Optional.empty();
    }
  }

  private ClosestTests(List<Map.Entry<Scenario, KnownKeys>> candidates) {
    this.candidates = new KeyIndex<>(candidates, Map.Entry::getValue);
  }

  public static ClosestTests in(BenchResult result) {
    return new ClosestTests(
        result.scenarios().stream().map(row -> Map.entry(row.scenario(), known(row))).toList());
  }

  /** Searches tests that are not measured yet. */
  public static ClosestTests planned(List<Scenario> tests) {
    return new ClosestTests(
        tests.stream().map(test -> Map.entry(test, KnownKeys.of(test))).toList());
  }

  /** The name of an imported variant describes its machines, and not its requests. */
  private static KnownKeys known(ScenarioResult row) {
    boolean onlyNamed =
        row.importedRow().isPresent() && ImportedVariant.of(row).workload().isEmpty();
    return onlyNamed ? KnownKeys.of(row).without(ScenarioKey.VARIANT) : KnownKeys.of(row);
  }

  public Found to(ScenarioResult row) {
    KnownKeys own = known(row);
    TreeMap<Integer, List<Map.Entry<Scenario, KnownKeys>>> byDistance = new TreeMap<>();
    for (Map.Entry<Scenario, KnownKeys> candidate : candidates.matching(own, KEYS)) {
      own.distanceTo(candidate.getValue(), KEYS)
          .ifPresent(
              distance ->
                  byDistance.computeIfAbsent(distance, any -> new ArrayList<>()).add(candidate));
    }
    List<Map.Entry<Scenario, KnownKeys>> closest =
        byDistance.values().stream().findFirst().orElse(List.of());
    return new Found(
        closest.stream().map(Map.Entry::getKey).toList(),
        KEYS.stream()
            .filter(key -> Groups.differ(closest, one -> one.getValue().value(key)))
            .toList());
  }
}
