package org.etcdbench.report.compare;

import com.google.common.primitives.Doubles;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.util.Groups;

/**
 * A numeric setting that tests vary in enough steps for a curve.
 *
 * @param tests for each combination of the other settings, its rows at all cluster sizes
 */
public record SweptSetting(ScenarioKey key, List<List<Comparison.Row>> tests) {
  private static final int MIN_STEPS = 3;

  /** In order of preference. */
  private static final List<ScenarioKey> KEYS =
      List.of(
          ScenarioKey.CLIENTS,
          ScenarioKey.RATE,
          ScenarioKey.CONNS,
          ScenarioKey.VALUE_SIZE,
          ScenarioKey.KEY_SIZE,
          ScenarioKey.KEY_SPACE,
          ScenarioKey.LIMIT,
          ScenarioKey.WATCHERS);

  /** Finds the swept setting, preferably the compared one; empty if there is none. */
  public static Optional<SweptSetting> of(Comparison comparison) {
    return Stream.concat(
            comparison.key().ofScenario().filter(KEYS::contains).stream(), KEYS.stream())
        .map(key -> over(key, comparison))
        .filter(sweep -> !sweep.tests().isEmpty())
        .findFirst();
  }

  private static SweptSetting over(ScenarioKey key, Comparison comparison) {
    List<Comparison.Row> rows =
        ComparedRows.of(comparison)
            .filter(row -> !row.result().scenario().partOfAnother() && number(key, row).isPresent())
            .toList();
    List<ScenarioKey> others =
        ComparedKeys.of(
                new ComparedKey.OfScenario(key), rows.stream().map(Comparison.Row::result).toList())
            .others()
            .stream()
            .filter(other -> other != ScenarioKey.MEMBERS)
            .toList();
    return new SweptSetting(
        key,
        Groups.by(
                rows,
                row -> others.stream().map(other -> AnySize.key(row.result(), other)).toList())
            .values()
            .stream()
            .filter(test -> hasCurve(key, test))
            .toList());
  }

  /** Connections that follow the cluster size are no sweep, so one size must have all steps. */
  private static boolean hasCurve(ScenarioKey key, List<Comparison.Row> test) {
    return Groups.by(test, row -> row.result().scenario().members()).values().stream()
        .anyMatch(
            size -> size.stream().map(row -> number(key, row)).distinct().count() >= MIN_STEPS);
  }

  /** The setting's value in one of the rows. */
  public double value(Comparison.Row row) {
    return number(key, row).orElseThrow();
  }

  /** Empty for phases and for ranges of sizes. */
  private static Optional<Double> number(ScenarioKey key, Comparison.Row row) {
    return row.result().key(key).map(Doubles::tryParse);
  }
}
