package org.etcdbench.report.quorum;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.ScenarioKey;

/** Finds the tests that repeat another at a different cluster size. */
public final class SameTests {
  private SameTests() {}

  /** The valid test of a result that has the load and data of another, at this size. */
  public static Optional<ScenarioResult> valid(
      ScenarioResult row, int members, BenchResult result) {
    return all(row, members, result).filter(other -> other.verdict().valid()).findFirst();
  }

  /** Like {@link #valid}, but returns every such test, including invalid ones. */
  public static Stream<ScenarioResult> all(ScenarioResult row, int members, BenchResult result) {
    return result.scenarios().stream()
        .filter(other -> other.voters() == members && alike(row, other));
  }

  /** The tests at this size that have the load and data of another, whatever their target. */
  public static Stream<ScenarioResult> withAnyTarget(
      ScenarioResult row, int members, BenchResult result) {
    return result.scenarios().stream()
        .filter(other -> other.voters() == members && alike(row, other, ScenarioKey.TARGET));
  }

  /**
   * Whether two tests differ only in size, and in these keys. A gentle load has one connection for
   * each member, so connections are left out too.
   */
  private static boolean alike(ScenarioResult row, ScenarioResult other, ScenarioKey... ignored) {
    return Stream.of(ScenarioKey.values())
        .filter(key -> key != ScenarioKey.MEMBERS && key != ScenarioKey.CONNS)
        .filter(key -> !List.of(ignored).contains(key))
        .allMatch(key -> row.key(key).equals(other.key(key)));
  }
}
