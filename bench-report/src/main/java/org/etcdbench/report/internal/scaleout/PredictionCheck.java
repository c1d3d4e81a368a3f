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
 */
public record PredictionCheck(
    String load, String change, Forecast.Size predicted, ScenarioResult measured) {
  /** The valid test of a result that has the load and data of another, at this size. */
  public static Optional<ScenarioResult> sameTest(
      ScenarioResult row, int members, BenchResult result) {
    return result.scenarios().stream()
        .filter(other -> other.scenario().members() == members && other.verdict().valid())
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
