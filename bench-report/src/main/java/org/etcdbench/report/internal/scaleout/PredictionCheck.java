package org.etcdbench.report.internal.scaleout;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.scaleout.Forecast;

/**
 * An earlier prediction beside the measurement after the change.
 *
 * @param load the label of the test
 * @param change see {@link Forecast#change}
 * @param actual empty if the results do not show it
 */
public record PredictionCheck(
    String load,
    String change,
    Forecast.Size predicted,
    ScenarioResult measured,
    Optional<ActualChange> actual) {
  /** How close the predicted change is to the one that was made, the closest first. */
  public enum Resemblance {
    SAME,
    OTHER_LEADER,
    OTHER_MEMBERS
  }

  /** Counts a change that is not known as the same. */
  public Resemblance resemblance() {
    if (actual.isEmpty() || predicted.assumed().isEmpty()) {
      return Resemblance.SAME;
    }
    Forecast.Members assumed = predicted.assumed().get();
    if (!actual.get().left().equals(assumed.leaving())) {
      return Resemblance.OTHER_MEMBERS;
    }
    return actual.get().isLedBy(assumed.leader()) ? Resemblance.SAME : Resemblance.OTHER_LEADER;
  }

  /** The valid test of a result that has the load and data of another, at this size. */
  public static Optional<ScenarioResult> sameTest(
      ScenarioResult row, int members, BenchResult result) {
    return result.scenarios().stream()
        .filter(other -> other.voters() == members && other.verdict().valid())
        .filter(other -> describe(other).equals(describe(row)))
        .findFirst();
  }

  /** A gentle load has one connection for each member, so connections are left out. */
  private static List<Optional<String>> describe(ScenarioResult row) {
    return Stream.of(ScenarioKey.values())
        .filter(key -> key != ScenarioKey.MEMBERS && key != ScenarioKey.CONNS)
        .map(row::key)
        .toList();
  }
}
